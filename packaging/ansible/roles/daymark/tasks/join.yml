# A token is a secret and works once. It is never logged or put on a command line.
- name: Create a join token
  ansible.builtin.command:
    argv: [runuser, -u, "{{ daymark_authority_user }}", --, "{{ daymark_authority_program }}", up, token, --dir, "{{ daymark_authority_home }}", --json]
  delegate_to: "{{ daymark_authority }}"
  throttle: 1
  no_log: true
  register: daymark_token
  failed_when: false

- name: Report why there is no token
  ansible.builtin.fail:
    msg: "`daymark fleet token` failed on {{ daymark_authority }}: {{ daymark_token.stdout | default('') }} {{ daymark_token.stderr | default('') }}"
  when: daymark_token.rc | default(1) != 0

- name: Create the token's directory
  ansible.builtin.file:
    path: /etc/daymark
    state: directory
    mode: "0755"

- name: Store the token
  ansible.builtin.copy:
    content: "{{ (daymark_token.stdout | from_json).token }}\n"
    dest: /etc/daymark/join.token
    owner: daymark
    mode: "0600"
  no_log: true

# A drop-in leaves the site's DAYMARK_OPTIONS as they are. It is in /run, because it is needed only for the first start.
- name: Start the service with the token
  block:
    - name: Create the drop-in's directory
      ansible.builtin.file:
        path: /run/systemd/system/daymark.service.d
        state: directory
        mode: "0755"

    - name: Pass the token's file to the service
      ansible.builtin.copy:
        content: |
          [Service]
          ExecStart=
          ExecStart={{ daymark_prefix }}/bin/daymark up --join /etc/daymark/join.token $DAYMARK_OPTIONS
        dest: /run/systemd/system/daymark.service.d/join.conf
        mode: "0644"

    - name: Start the service
      ansible.builtin.systemd:
        name: daymark
        state: restarted
        daemon_reload: true
      # service.yml explains the retries.
      register: daymark_started
      until: daymark_started is succeeded
      retries: 2

    - name: Wait until the node has joined
      ansible.builtin.wait_for:
        path: /var/lib/daymark/law/settings.json
        search_regex: '"joined"'
        timeout: 120
        msg: The node did not join the fleet. See `journalctl -u daymark` on the node.

  # Without the token, a restarting service would create a fleet of its own.
  rescue:
    - name: Stop the service
      ansible.builtin.systemd:
        name: daymark
        state: stopped
        enabled: false

    - name: Report the failure
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg }}"

  always:
    - name: Remove the token and the drop-in
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: [/run/systemd/system/daymark.service.d/join.conf, /etc/daymark/join.token]

    - name: Make systemd forget the drop-in
      ansible.builtin.systemd:
        daemon_reload: true
