/** Undoes what chat and mail programs do to a link. A link that is intact does not change. */

/** With the indentation or `> ` that starts the next line, and invisible hints where a line may break. */
const LINE_BREAK = /(?:%0[AD]|[\r\n])(?:%0[9AD]|%20|%3E|[\s>])*|%E2%80%8B|%C2%AD|[\u200b\u00ad]/gi;
const TRACKING = /^(?:utm_\w+|\w{1,3}clid|mc_[ce]id|igshid|si|spm|xtor|from|isappinstalled|_)=/;
/** The page's own parameters whose value is one word. */
const WORD_PARAMETER = /^(?:playlist|mode|view|embed|step|depth|lang)=[a-z\d-]*[a-z\d]/i;

/** Each finds one kind of link at the start of a fragment. Whatever follows it is not part of the link. */
const FRAGMENTS = [
  /^(?:(?:playlist|assignment|hand-in)=)?v\d+\.[\w-]*(?:\.[\da-z]{1,6})?/,
  /^lessons(?:\/[a-z\d-]*[a-z\d])?(?![a-z\d@-])/,
  /^[\dA-Z]{4}(?:-[\dA-Z]{1,4}){2,}/,
];
const LESSON_STEP = /^~?[\p{L}\p{N}\s-]+@\s*\d+/u;

/** A plain `#run=` link, from its `#` on. */
export const RUN_FRAGMENT = /^#(?:.*?&(?:amp;)?)?run=/s;
/** A command can hold any text, so only what cannot be part of one is removed. */
const AFTER_RUN = /(?:&(?:amp;)?(?:utm_\w+|\w{1,3}clid)=[^&]*)+$/;

const undoDoubleEncoding = (text: string): string => text.replaceAll(/%(?:25)+(?=[\da-f]{2})/gi, '%');

const unwrap = (text: string): string =>
  undoDoubleEncoding(undoDoubleEncoding(text).replaceAll(LINE_BREAK, ''))
    .replaceAll(LINE_BREAK, '')
    .replaceAll(/(?:&|%26)(?:amp(?:;|%3B))+/gi, '&');

function decode(text: string): string {
  return text.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });
}

/** Takes an absolute URL, or one that starts at its path. */
export function repairLink(link: string): string {
  const [, before = '', run = ''] = /^([^#]*?)(?:#|%23(?=run=))(.*)$/s.exec(link) ?? [];
  // In these, line breaks, spaces and percent codes are content.
  if (RUN_FRAGMENT.test(`#${run}`)) return `${repairLink(before)}#${run.replace(AFTER_RUN, '')}`;
  const [, path = '', query = '', fragment = ''] =
    /^(.*?)(?:(?:\?|%3F)(.*?))?(?:(?:#|%23)(.*))?$/is.exec(unwrap(link)) ?? [];
  const [search, hash] = [repairQuery(query), repairFragment(fragment)];
  return `${path}${search && `?${search}`}${hash && `#${hash}`}`;
}

function repairQuery(query: string): string {
  return query
    .split(/[&?]/)
    .flatMap((pair) => (pair.includes('=') ? [pair] : pair.replaceAll(/%3D/gi, '=').split(/%26|%3F/i)))
    .filter((pair) => pair !== '')
    .map(
      (pair) => (WORD_PARAMETER.exec(pair) ?? /^lesson=.*\.lesson(?![\w/]|%3F|%2F)/.exec(pair))?.[0] ?? pair,
    )
    .join('&');
}

/** Takes what follows the `#`, and returns it decoded. */
export function repairFragment(fragment: string): string {
  const text = decode(unwrap(fragment)).replace(/^#+/, '');
  const joined = text.replaceAll(/\s/g, '');
  const known = FRAGMENTS.map((pattern) => pattern.exec(joined)).find(Boolean) ?? LESSON_STEP.exec(text);
  if (known) return known[0].replaceAll(/\s/g, '');
  // What remains are the parameters of an embedded page.
  return joined
    .split(/[&?]/)
    .filter((pair) => /[\p{L}\p{N}]/u.test(pair) && !TRACKING.test(pair))
    .map((pair) => (WORD_PARAMETER.exec(pair) ?? /^lesson=[a-z\d-]+/.exec(pair))?.[0] ?? pair)
    .join('&');
}
