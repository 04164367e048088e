/** Reads a file of image declarations. See docs/reference/images.md. */
import * as v from 'valibot';
import { utf8Size } from '../../../base/encoding/utf8.ts';
import { parseDurationUs } from '../../../base/go/duration.ts';
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { FileProblem } from '../../../base/schema/file-problem.ts';
import { complaint, expected, type Schema } from '../../../base/schema/issue.ts';
import {
  entriesOf,
  type Fields,
  isMapping,
  mapping,
  orderedDictionary,
} from '../../../base/schema/mappings.ts';
import {
  convert,
  either,
  integer,
  listUpTo,
  nonBlankText,
  oneOrMany,
  publishedAs,
  text,
} from '../../../base/schema/values.ts';
import { openYaml } from '../../../base/schema/yaml-file.ts';
import { parseImageReference } from '../../../kube/notation/image-reference.ts';
import { quantityError, valueOf } from '../../../kube/notation/quantity.ts';
import { type Build, type DeclaredImage, type Registry, repositoryKeyOf, type Timed } from './registry.ts';

const DAY_IN_US = 24 * 3600 * 1_000_000;
const TEBIBYTE = 2 ** 40;

/** A value in a notation of its own. `read` returns undefined for an invalid one. */
function notation<T>(what: string, read: (value: string) => T | undefined): Schema<T> {
  return convert(nonBlankText(expected(what)), (value, report) => read(value) ?? report(expected(what)));
}

const within = (value: number | undefined, min: number, max: number) =>
  value !== undefined && value >= min && value <= max ? value : undefined;

const durationInUs = notation('a time such as 500ms, 15s or 2m, up to 24h', (value) =>
  within(parseDurationUs(value), 0, DAY_IN_US),
);

// The limit also catches `100m`, which means millicores in a manifest and minutes here.
const cpuTime = notation('a time from 1ms to 10s, such as 50ms', (value) =>
  within(parseDurationUs(value), 1000, 10_000_000),
);

const bytes = notation('an amount from 1Mi to 1Ti, such as 64Mi', (value) =>
  value.length < 20 && quantityError(value) === undefined
    ? within(valueOf(value), 2 ** 20, TEBIBYTE)
    : undefined,
);

const port = notation('a port from 1 to 65535, or a variable such as ${PORT:-8080}', (value) => {
  const [, plain, fallback] = /^(?:(\d+)|\$\{[A-Za-z_]\w*(?::-(\d+))?\})$/.exec(value) ?? [undefined, '0'];
  return within(Number(plain ?? fallback ?? 1), 1, 65_535) === undefined ? undefined : value;
});

const contentType = notation('a content type such as text/html', (value) =>
  /^[\w.+-]+\/[ -~]{1,100}$/.test(value) ? value : undefined,
);

const after = v.optional(durationInUs, '0s');

const entries = <T>(item: Schema<T>) => oneOrMany(item, listUpTo(LIMITS.imageEntries, item));

/** Each entry is a mapping, or only its main value, which then holds from the start. */
function timeline<Short, T extends Timed>(
  short: Schema<Short>,
  long: Schema<T>,
  expand: (value: Short) => T,
) {
  return convert(entries(either(isMapping, long, convert(short, expand))), (all) =>
    all.toSorted((a, b) => a.afterInUs - b.afterInUs),
  );
}

/** A mapping whose size and keys are checked. `problemOf` says what is wrong with a key. */
function keyed<T>(
  what: string,
  max: number,
  item: Schema<T>,
  problemOf: (key: string) => string | undefined,
): Schema<ReadonlyMap<string, T>> {
  const dictionary = orderedDictionary(item);
  const isSmall = (value: unknown) => entriesOf(value).size <= max;
  const tooMany = v.never(complaint(`exceeds ${describeLimit(max, what)}`));
  const checked = convert(either(isSmall, dictionary, tooMany), (items, report) => {
    for (const key of items.keys()) {
      const problem = problemOf(key);
      if (problem !== undefined) report(complaint(problem), key);
    }
    return items;
  });
  return publishedAs(dictionary, checked);
}

/** `/healthz: 500` would answer with status 200. */
const bareBody = publishedAs(
  text,
  either(
    (value) => typeof value === 'number' && value >= 100 && value <= 599,
    v.never(expected('a mapping such as { status: 500 }, or a body in quotes')),
    text,
  ),
);

const responses = timeline(
  bareBody,
  convert(
    mapping({
      after,
      status: v.optional(integer(200, 599), 200),
      body: v.optional(text, ''),
      type: v.optional(contentType),
      cpuTime: v.optional(cpuTime),
    }),
    ({ after: afterInUs, cpuTime: cpuTimeInUs, ...response }) => ({
      afterInUs,
      ...response,
      ...(cpuTimeInUs && { cpuTimeInUs }),
    }),
  ),
  (body) => ({ afterInUs: 0, status: 200, body }),
);

const pathProblem = (path: string) =>
  /^\/[^\s?#*]*\*?$/.test(path) ? undefined : 'is not a path such as /healthz or /api/*';

const requestLog = convert(text, (line, report) =>
  line.trimEnd().includes('\n') ? report(expected('a single line')) : line.trimEnd(),
);

const BEHAVIOUR = {
  ports: v.optional(entries(port)),
  responses: v.optional(keyed('paths', LIMITS.imageEntries, responses, pathProblem)),
  logs: v.optional(
    timeline(
      text,
      convert(mapping({ after, text }), (line) => ({ afterInUs: line.after, text: line.text })),
      (line) => ({ afterInUs: 0, text: line }),
    ),
  ),
  requestLog: v.optional(requestLog),
  startup: v.optional(durationInUs),
  memory: v.optional(
    timeline(
      bytes,
      convert(mapping({ after, use: bytes }), (one) => ({ afterInUs: one.after, bytes: one.use })),
      (amount) => ({ afterInUs: 0, bytes: amount }),
    ),
  ),
  exit: v.optional(mapping({ code: integer(0, 255), after })),
};

type Behaviour = Fields<typeof BEHAVIOUR>;

export const tagBehaviourSchema: Schema<Behaviour> = v.nullish(mapping(BEHAVIOUR), {});

const tagProblem = (tag: string) =>
  /^\w[\w.-]{0,127}$/.test(tag) ? undefined : 'is not a tag; use letters, digits, ".", "_" and "-"';

const tagList = convert(
  listUpTo(
    LIMITS.imageEntries,
    notation('a tag such as v1', (tag) => (tagProblem(tag) ? undefined : tag)),
  ),
  (names) => new Map(names.map((name): [string, Behaviour] => [name, {}])),
);

const tags = convert(
  either(
    isMapping,
    keyed('tags', LIMITS.imageEntries, tagBehaviourSchema, tagProblem),
    publishedAs(tagList, either(Array.isArray, tagList, v.never(expected('a list or a mapping of tags')))),
  ),
  (all, report) => (all.size === 0 ? report(complaint('needs at least one tag')) : all),
);

/** A tag's keys replace the image's, except that `responses` are replaced path by path. */
function buildOf(common: Behaviour, own: Behaviour): Build {
  const { ports = [], logs = [], startup = 0, memory = [], exit, requestLog: line } = { ...common, ...own };
  return {
    ports,
    responses: [...new Map([...(common.responses ?? []), ...(own.responses ?? [])])],
    logs,
    ...(line && { requestLog: line }),
    startupInUs: startup,
    memory,
    ...(exit && { exit: { code: exit.code, afterInUs: exit.after } }),
  };
}

const image = convert(mapping({ tags, ...BEHAVIOUR }), (common, report) => {
  const builds = new Map([...common.tags].map(([tag, own]) => [tag, buildOf(common, own)]));
  for (const [tag, build] of builds) {
    const times = new Set(build.responses.flatMap(([, all]) => all.map(({ afterInUs }) => afterInUs)));
    if (times.size > LIMITS.imageEntries)
      report(
        complaint(`exceeds ${describeLimit(LIMITS.imageEntries, 'times at which responses change')}`),
        'tags',
        tag,
      );
  }
  const isServing = (own: Behaviour) => (own.ports ?? common.ports) !== undefined;
  const owners = [...common.tags.values()];
  const unused = (['responses', 'requestLog'] as const).find((key) =>
    owners.some((own) => (own[key] ?? common[key]) && !isServing(own)),
  );
  return unused ? report(complaint(`has ${unused}, but no ports`)) : builds;
});

/** The key of an image's name in the registry. Undefined unless it is a name without a tag or digest. */
export function keyOfName(name: string): string | undefined {
  const reference = name.length > 255 || /@|:[^/]*$/.test(name) ? '' : parseImageReference(name);
  return typeof reference === 'string' || !/^[\w.:-]+$/.test(reference.registry)
    ? undefined
    : repositoryKeyOf(reference);
}

const nameProblem = (name: string) =>
  keyOfName(name) ? undefined : 'is not an image name in lowercase and without a tag, such as alice/hello';

export const imageFileSchema: Schema<Registry> = convert(
  mapping({ images: keyed('declared images', LIMITS.declaredImages, image, nameProblem) }),
  ({ images }, report) => {
    const registry = new Map<string, DeclaredImage>();
    for (const [name, builds] of images) {
      const key = keyOfName(name) ?? name;
      const same = registry.get(key);
      if (same) report(complaint(`is the same image as ${same.name}`), 'images', name);
      registry.set(key, { name, tags: builds });
    }
    return registry.size === 0 ? report(complaint('needs at least one image'), 'images') : registry;
  },
);

/** Aliases can make a small file describe a huge value. It stops counting at the limit. */
function isTooLarge(root: unknown): boolean {
  const pending = [root];
  for (let size = 0; size <= LIMITS.imageFileInBytes;) {
    if (pending.length === 0) return false;
    const value = pending.pop();
    size += typeof value === 'string' ? Math.max(1, value.length) : 1;
    for (const part of Array.isArray(value) ? value : [...entriesOf(value)].flat()) pending.push(part);
  }
  return true;
}

/** The YAML library's message is for programmers, or does not say what to do. */
function explained(problem: FileProblem): FileProblem {
  if (problem.text.includes('multiple documents'))
    return { ...problem, text: 'a second YAML document starts here; put all images under one "images:"' };
  return /^invalid YAML: (?:Nested mappings|Missing , or :|Unexpected (?:scalar|flow-map-start))/.test(
    problem.text,
  )
    ? { ...problem, text: `${problem.text}. Text with ": ", brackets or braces needs quotes.` }
    : problem;
}

export type ImageFile = { readonly images: Registry } | { readonly problems: readonly FileProblem[] };

export function readImageFile(file: string, source: string): ImageFile {
  const refusal = (why: string) => ({ problems: [{ file, line: 1, text: why }] });
  const tooLarge = `the file exceeds ${describeLimit(LIMITS.imageFileInBytes, 'bytes')}`;
  if (utf8Size(source) > LIMITS.imageFileInBytes) return refusal(tooLarge);
  const problems: FileProblem[] = [];
  const yaml = openYaml(file, source, problems, 'the file', { keepsNumbersAsWritten: true });
  if (entriesOf(yaml?.value).has('apiVersion'))
    return refusal('this is a Kubernetes manifest; a file of image declarations starts with "images:"');
  if (isTooLarge(yaml?.value)) return refusal(`with its aliases expanded, ${tooLarge}`);
  const images = yaml?.read(imageFileSchema);
  return images === undefined ? { problems: problems.map(explained) } : { images };
}
