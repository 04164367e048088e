/** The IDs of the shapes that the lesson player covers with real controls. */
export const CONTROL_IDS = {
  blank: (index: number) => `control:blank-${index}` as const,
  apply: 'control:apply',
  showAll: 'control:show-all',
} as const;
