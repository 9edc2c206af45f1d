# Ansible would take a misspelt Boolean for false, and would hide an error in daymark_environment as a secret.
- name: Check the types of the variables
  ansible.builtin.assert:
    that:
      - daymark_gpu_node | string | lower in ['true', 'false', 'yes', 'no', 'on', 'off', '1', '0']
      - daymark_environment is mapping
      - daymark_slurm_options is not string
    fail_msg: daymark_gpu_node must be true or false, daymark_environment a dictionary, and daymark_slurm_options a list.
    quiet: true

- name: Install the packages
  ansible.builtin.import_tasks: package.yml

- name: Join the fleet and start the services
  ansible.builtin.import_tasks: service.yml
  when: daymark_gpu_node | bool

# Even a dry run builds the plugin, which may need the extra packages.
- name: Connect Daymark to Slurm
  ansible.builtin.command:
    argv: "{{ [daymark_prefix ~ '/share/daymark/slurm/install'] + daymark_slurm_options + (['--dry-run'] if ansible_check_mode else []) }}"
  check_mode: false
  register: daymark_slurm
  changed_when: "'Nothing to change.' not in daymark_slurm.stdout_lines"
  notify: Reconfigure Slurm
  when: daymark_installed.stat.exists and not (ansible_check_mode and daymark_extras is changed)

- name: Report that Daymark would be connected to Slurm
  ansible.builtin.debug:
    msg: The install command would run after the packages are installed.
  changed_when: true
  when: daymark_slurm is skipped

- name: Show the install command's warnings
  ansible.builtin.debug:
    msg: "{{ daymark_slurm.stderr_lines }}"
  when: "'warning:' in daymark_slurm.stderr | default('')"
