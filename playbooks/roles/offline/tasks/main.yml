# Gives a running node what it needs of the offline folder. The role "node" installs containerd between the two steps.
- name: Send the files
  import_tasks: files.yml

- name: Import the images
  import_tasks: images.yml
