/** The words that a run is built from. They are no credentials, and replacing one would change the run. */
import { SHELL_COMMANDS } from '../../../kube/cli/shell-commands.ts';
import { COMMANDS } from '../../../kube/cli/kubectl-grammar.ts';

const COMMON_WORDS = `true false yes no on off null none enabled disabled auto
  production prod development dev staging test local debug info warn warning error trace
  http https tcp udp localhost root user username password secret redacted opaque value data example
  bin usr env then else elif for while done case esac local build install upgrade push pull load tag
  json yaml xml text wide jsonpath condition ready available complete curl wget utf8 utc
  mysql mariadb postgres postgresql pgsql sqlite redis mongo mongodb smtp
  from copy run workdir expose entrypoint cmd arg`.split(/\s+/);

/** Such as `8080`, `256Mi` or `30s`. */
const QUANTITY = /^\d{1,5}[a-z]{0,2}$/i;
/** More of them in one word may be a password. */
const SHORT_PARTS_MAX = 2;

export const partsOf = (text: string): readonly string[] =>
  text.split(/[\s!-/:-@[-`{-~]+/).filter((part) => part !== '');

/** Nobody would call an object or a field that. */
export const looksRandom = (text: string): boolean =>
  partsOf(text).some((part) => part.length >= 32 || (part.length >= 6 && /\d/.test(part) && /\D/.test(part)));

export class Vocabulary {
  readonly #words: ReadonlySet<string>;
  readonly #names: ReadonlySet<string>;

  /** `terms` are the cluster's, with the keys of its objects, and the paths of the user's files. */
  constructor(terms: readonly string[]) {
    const all = [...COMMON_WORDS, ...SHELL_COMMANDS, ...COMMANDS.map(({ name }) => name), ...terms];
    this.#words = new Set(all.flatMap((term) => partsOf(term.toLowerCase())));
    this.#names = new Set(terms.flatMap((term) => /\/([^/\s]+)$/.exec(term)?.[1] ?? []));
  }

  /** Whether a text is made of known words only, as `db.shop.svc:5432` may be. */
  knows(text: string): boolean {
    return partsOf(text).every((part) => this.#words.has(part.toLowerCase()));
  }

  /** Whether an object or a file has this name. */
  isName(text: string): boolean {
    return this.#names.has(text);
  }

  /** Also allows numbers, quantities, and words too short to say anything. */
  isHarmless(text: string): boolean {
    const others = partsOf(text).filter((part) => !/^\d{1,5}$/.test(part) && !this.knows(part));
    return (
      others.length <= SHORT_PARTS_MAX && others.every((part) => QUANTITY.test(part) || /^\w\w?$/.test(part))
    );
  }
}
