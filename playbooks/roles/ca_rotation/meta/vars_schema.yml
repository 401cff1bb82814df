keep_pods_in: { description: The namespaces whose pods hlb does not restart }
