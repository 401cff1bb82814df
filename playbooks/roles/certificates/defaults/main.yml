# Whether certificates that expire soon are renewed. If not, only the components with newer certificates restart.
certificates_renew: true
# Restarts every component, not only those that are older than their certificates.
restart_all: false
