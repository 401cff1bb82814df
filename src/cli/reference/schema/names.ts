/** The names that `hlb schema` accepts. Separate from the schemas, so that help need not build them. */
export const schemaNames = ['playbook', 'tasks', 'handlers', 'inventory', 'vars'] as const;
