/** Parses an inside view's `about`, which says what the kube-apiserver and controller manager views follow. */
import { matchesWildcard } from '../../../base/wildcard.ts';

/** Wildcard patterns; an empty one matches everything. */
export interface About {
  readonly key: string;
  readonly method: string;
  readonly code: string;
  /** `from:PART` */
  readonly from: string;
  /** `controller:NAME` */
  readonly controller: string;
  /** `latest`: do not skip routine work in favour of an earlier, more telling entry. */
  readonly isLatest: boolean;
}

const METHOD = /^(GET|POST|PUT|PATCH|DELETE)$/;
const CODE = /^[1-5](\d\d|\d?\*)$/;
const NAMED = /^(from:|controller:|latest$)/;

/** The terms are separated by spaces, in any order: `POST pods/default/* 403`. */
export function parseAbout(text: string): About {
  const terms = text.split(/\s+/).filter((term) => term !== '');
  const named = (prefix: string) => terms.find((term) => term.startsWith(prefix))?.slice(prefix.length) ?? '';
  return {
    key: terms.find((term) => ![METHOD, CODE, NAMED].some((form) => form.test(term))) ?? '',
    method: terms.find((term) => METHOD.test(term)) ?? '',
    code: terms.find((term) => CODE.test(term)) ?? '',
    from: named('from:'),
    controller: named('controller:'),
    isLatest: terms.includes('latest'),
  };
}

export const matchesAny = (pattern: string, ...texts: readonly string[]): boolean =>
  pattern === '' || texts.some((text) => matchesWildcard(text, pattern));
