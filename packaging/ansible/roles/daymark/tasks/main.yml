- name: Install the packages
  ansible.builtin.import_tasks: package.yml

- name: Join the fleet and start the services
  ansible.builtin.import_tasks: service.yml
  when: daymark_gpu_node | bool

- name: Connect Daymark to Slurm
  ansible.builtin.command:
    argv: "{{ [daymark_prefix ~ '/share/daymark/slurm/install'] + daymark_slurm_options + (['--dry-run'] if ansible_check_mode else []) }}"
  check_mode: false
  register: daymark_slurm
  changed_when: "'Nothing to change.' not in daymark_slurm.stdout_lines"
  notify: Reconfigure Slurm

- name: Show the install command's warnings
  ansible.builtin.debug:
    msg: "{{ daymark_slurm.stderr_lines }}"
  when: "'warning:' in daymark_slurm.stderr"
