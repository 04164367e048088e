/** The part's kind, for its icon. */
export const clientKind = (part: string): string => part.split('/')[0] ?? part;

/** `deployments.apps/default/shop` → `shop` */
export const nameOfKey = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
