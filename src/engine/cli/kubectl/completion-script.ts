/** The page completes words itself, so sourcing this script has nothing to set up. */
export const completionScript = (program: string, shell: string): string =>
  `# ${shell} completion for ${program}\n# kube-orrery: Tab completion is built into this terminal, so this script is empty.`;
