# The namespaces whose pods hlb does not restart, as a list or separated by commas.
keep_pods_in: []
