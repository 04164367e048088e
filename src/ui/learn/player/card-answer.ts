/** The answer that a click on a card gives: a node's name, or the part. A node's own part is its kubelet. */
export const answerOfCard = (id: string, kind: 'node' | 'part'): string =>
  id.startsWith('machine/') ? (kind === 'node' ? id.slice('machine/'.length) : 'kubelet') : id;
