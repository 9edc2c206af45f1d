- name: Install the extra packages
  ansible.builtin.package:
    name: "{{ daymark_extra_packages }}"
  register: daymark_extras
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
      register: daymark_copied

    # In check mode, a new package has not been copied, so the package manager cannot examine it.
    - name: Install the .deb
      ansible.builtin.apt:
        deb: "{{ daymark_package_copy }}"
        install_recommends: false
      when:
        - daymark_package is search('\.deb$')
        - not (ansible_check_mode and daymark_copied is changed)

    # Daymark's packages are not signed.
    - name: Install the .rpm
      ansible.builtin.dnf:
        name: "{{ daymark_package_copy }}"
        disable_gpg_check: true
      when:
        - daymark_package is not search('\.deb$')
        - not (ansible_check_mode and daymark_copied is changed)

# In check mode, a new machine still lacks the package's files and services. The tasks that need them are then skipped.
- name: Find out whether Daymark is installed
  ansible.builtin.stat:
    path: "{{ daymark_prefix }}/share/daymark/slurm/install"
  register: daymark_installed

- name: Refuse a machine without Daymark
  ansible.builtin.fail:
    msg: Daymark is not installed in {{ daymark_prefix }}. Set daymark_package, or correct daymark_prefix.
  when: not daymark_installed.stat.exists and not (ansible_check_mode and daymark_package | length > 0)
