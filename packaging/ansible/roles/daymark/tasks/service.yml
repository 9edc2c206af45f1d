# A proxy's address can contain a password.
- name: Set the services' environment
  ansible.builtin.lineinfile:
    path: /etc/default/daymark
    regexp: "^{{ item.key | regex_escape }}="
    line: "{{ item.key }}={{ item.value | string | quote }}"
  loop: "{{ daymark_environment | dict2items }}"
  no_log: true
  register: daymark_defaults
  when: daymark_installed.stat.exists

# grep exits with 1 if the node has its own fleet, and with 2 if it has no installation.
- name: Find out whether the node has joined a fleet
  ansible.builtin.command: grep -qs '"joined"' /var/lib/daymark/law/settings.json
  check_mode: false
  register: daymark_joined
  changed_when: false
  failed_when: false

- name: Refuse a node that has its own fleet
  ansible.builtin.fail:
    msg: >-
      This node already has its own fleet in /var/lib/daymark, so it cannot join another. If you don't need that fleet's keys and
      records, stop the service and run `daymark fleet uninstall` on the node.
  when: daymark_joined.rc == 1 and inventory_hostname != daymark_authority

- name: Join the fleet
  when: daymark_joined.rc == 2 and inventory_hostname != daymark_authority
  block:
    - name: Check that the authority is named
      ansible.builtin.assert:
        that: daymark_authority | length > 0
        fail_msg: Set daymark_authority to the machine that runs the fleet's authority.
        quiet: true

    # An import would fail if daymark_authority is empty, because Ansible evaluates delegate_to even for a task that it skips.
    - name: Join with a new token
      ansible.builtin.include_tasks: join.yml
      when: not ansible_check_mode

    - name: Report that the node would join
      ansible.builtin.debug:
        msg: The node would join the fleet of {{ daymark_authority }}.
      changed_when: true
      when: ansible_check_mode

# On a slow node, Ansible can report that an installed service does not exist, probably because it loses the output of systemctl.
- name: Enable and start the services
  ansible.builtin.systemd:
    name: "{{ item }}"
    enabled: true
    state: "{{ 'restarted' if daymark_defaults is changed and daymark_joined.rc != 2 else 'started' }}"
  loop: "{{ daymark_units }}"
  register: daymark_started
  until: daymark_started is succeeded
  retries: 2
  when: daymark_installed.stat.exists
