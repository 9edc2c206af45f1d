# Installs Daymark on the machines in the inventory's group `slurm`, and connects it to Slurm.
# docs/guides/slurm.md has an example.
- name: Install Daymark on a Slurm cluster
  hosts: slurm
  become: true
  gather_subset: ["!all", "!min", pkg_mgr]
  roles:
    - daymark
