- name: Install the extra packages
  ansible.builtin.package:
    name: "{{ daymark_extra_packages }}"
  when: daymark_extra_packages | length > 0

- name: Install Daymark
  when: daymark_package | length > 0
  vars:
    daymark_package_copy: "/var/cache/daymark-package{{ daymark_package | splitext | last }}"
  block:
    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ daymark_package }}"
        dest: "{{ daymark_package_copy }}"
        mode: "0644"

    - name: Install the .deb
      ansible.builtin.apt:
        deb: "{{ daymark_package_copy }}"
        install_recommends: false
      when: daymark_package is search('\.deb$')

    # Daymark's packages are not signed.
    - name: Install the .rpm
      ansible.builtin.dnf:
        name: "{{ daymark_package_copy }}"
        disable_gpg_check: true
      when: daymark_package is not search('\.deb$')
