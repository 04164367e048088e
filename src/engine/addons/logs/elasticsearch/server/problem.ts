import type { Problem } from './messages.ts';

export const problemOf = (status: number, type: string, reason: string, index?: string): Problem => ({
  status,
  type,
  reason,
  ...(index === undefined ? {} : { index }),
});
