/** Users and groups, from /etc/passwd and /etc/group. */
import { orUndefined } from '../../../os/files/open.ts';
import type { Invocation } from './invocation.ts';

export interface Account {
  readonly name: string;
  readonly id: number;
  /** A user's primary group, or a group's members separated by commas. */
  readonly extra: string;
}

export class Accounts {
  readonly all: readonly Account[];

  constructor(call: Invocation, database: 'passwd' | 'group') {
    this.all = call.lines(orUndefined(() => call.read(`/etc/${database}`)) ?? '').map((line) => {
      const [name = '', , id, extra = ''] = line.split(':');
      return { name, id: Number(id), extra };
    });
  }

  nameOf(id: number): string | undefined {
    return this.all.find((account) => account.id === id)?.name;
  }

  /** The name, or the number if there is none. */
  labelOf(id: number): string {
    return this.nameOf(id) ?? String(id);
  }

  /** Accepts a name or a number. */
  idOf(typed: string): number | undefined {
    return (
      this.all.find(({ name }) => name === typed)?.id ??
      (/^\d{1,10}$/.test(typed) ? Number(typed) : undefined)
    );
  }
}
