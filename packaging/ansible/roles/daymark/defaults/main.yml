# The .deb or .rpm file on the machine that runs Ansible. If it is empty, Daymark must already be installed.
daymark_package: ""
# Other packages to install, such as the compiler and headers for the SPANK plugin: [g++, libslurm-dev].
daymark_extra_packages: []
# /usr/local if Daymark was installed from the tarball.
daymark_prefix: /usr

# Set it to false for the controller and for login nodes. They run no service and join no fleet.
daymark_gpu_node: true
# The inventory name of the machine that runs the fleet's authority. The role creates one join token there for each new node.
daymark_authority: ""
daymark_authority_program: "{{ daymark_prefix }}/bin/daymark"
daymark_authority_user: daymark
daymark_authority_home: /var/lib/daymark
# More lines for /etc/default/daymark, such as {HTTPS_PROXY: "http://proxy.example:3128"}. Other lines in that file are kept.
daymark_environment: {}
daymark_units: [daymark, daymark-gate]

# Options of the Slurm install command, such as [--gres, "gpu,dcu"].
daymark_slurm_options: []
# Whether to run `scontrol reconfigure` after a change, provided that no machine has failed.
daymark_slurm_reconfigure: true
