/** Why a call of iptables does nothing: thrown while it is read or carried out, caught where it is answered. */

/**
 * Who refuses. `misuse`: what was written cannot be understood, so the tool adds the line and where help is to be found. `tool`: it does not fit what is there.
 * `kernel`: the whole would make no sense; the message is only what the kernel's error number means.
 */
export type Refuser = 'misuse' | 'tool' | 'kernel';

/** What the kernel refused, when it was asked to take everything together. */
export interface Refused {
  readonly operation: 'RULE_APPEND' | 'CHAIN_DEL';
  readonly chain: string;
}

export class Refusal extends Error {
  readonly by: Refuser;
  /** Undefined: whatever was being done. */
  readonly refused: Refused | undefined;

  constructor(by: Refuser, message: string, refused?: Refused) {
    super(message);
    this.by = by;
    this.refused = refused;
  }
}

export function misuse(message: string): never {
  throw new Refusal('misuse', message);
}

export function refuse(by: Refuser, message: string, refused?: Refused): never {
  throw new Refusal(by, message, refused);
}
