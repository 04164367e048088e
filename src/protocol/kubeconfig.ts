/** What the terminal's kubeconfig says in a world with one cluster. */
export const KUBECONFIG = { server: '127.0.0.1:6443', user: 'kubernetes-admin' } as const;
