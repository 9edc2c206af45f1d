# With a shared slurm.conf, this would drain a node that lacks the prolog, so it waits until the role has succeeded on every machine.
- name: Reconfigure Slurm
  ansible.builtin.command: scontrol reconfigure
  run_once: true
  when:
    - daymark_slurm_reconfigure | bool
    - ansible_play_hosts_all | map('extract', hostvars) | selectattr('daymark_slurm.rc', 'defined') | selectattr('daymark_slurm.rc', 'eq', 0)
      | list | length == ansible_play_hosts_all | length
