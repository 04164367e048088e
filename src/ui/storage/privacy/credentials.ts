/** Decides which of the values in a run are the user's credentials, and where each is replaced. */
import type { RunSurvey } from '../../../protocol/run-survey.ts';
import { relativeToHome } from '../../../protocol/terminal.ts';
import type { UserText } from './action-texts.ts';
import { decodedText, withDecoded } from './base64-runs.ts';
import {
  flagValues,
  type FoundValue,
  isSecretKey,
  recognizedValues,
  secretsIn,
  valuesOfData,
  valuesOfFile,
} from './find-values.ts';
import { hasEnvSyntax, isArchive, isParsed, type PrivateReason } from './private-files.ts';
import { PASSWORD_KEY, type Reach, ValuePattern } from './value-pattern.ts';
import { looksRandom, partsOf, type Vocabulary } from './vocabulary.ts';

export interface CredentialSource {
  /** A file's path, `secret/NAME`, or `commands`. The user allows a source by this name. */
  readonly name: string;
  readonly kind: PrivateReason | 'secret' | 'commands';
}

export interface Credential {
  readonly value: string;
  readonly isBase64: boolean;
  /** Neither its key nor its form suggests a credential. */
  readonly isOrdinary: boolean;
  readonly reach: Reach;
  readonly pattern: ValuePattern;
  readonly keys: ReadonlySet<string>;
  readonly sources: readonly CredentialSource[];
}

interface Candidate extends FoundValue {
  readonly source: CredentialSource;
  /** When the cluster had it, for a value that the replay has found. */
  readonly seenAtUs?: number;
}

export interface Evidence {
  /** In the order of time. */
  readonly texts: readonly UserText[];
  readonly published: readonly string[];
  readonly survey: RunSurvey;
  readonly reasonOf: (path: string, text: string) => PrivateReason | undefined;
  readonly vocabulary: Vocabulary;
}

const COMMANDS: CredentialSource = { name: 'commands', kind: 'commands' };
const REACHES: readonly Reach[] = ['key', 'word', 'anywhere'];
const QUANTITY_WITH_UNIT = /^\d{1,5}(?:\.\d+)?(?:[smhd]|ms|[KMGT]i?)$/;
const PART_LENGTH_MIN = 6;
/** Booleans, punctuation, a placeholder, and the sample PIN of our own lesson. */
const NO_CREDENTIAL = /^(?:true|false|[\s!-/:-@[-`{-~]{0,3}|redacted-\d+|1234)$/;

const secretSource = (name: string): CredentialSource => ({ name: `secret/${name}`, kind: 'secret' });

const from = (source: CredentialSource, values: readonly FoundValue[]): readonly Candidate[] =>
  values.map((found) => ({ ...found, source }));

/** Anything else in a private file is replaced only there, because its text may well be in other files too. */
function valuesOfPrivateFile(path: string, text: string, reason: PrivateReason): readonly FoundValue[] {
  if (isArchive(path)) return [];
  const values = valuesOfFile('', text);
  if (reason === 'env' || hasEnvSyntax(text)) return values.filter(({ key }) => key !== '');
  const isOneValue = values.length === 1 && !isParsed(path, text);
  return values.filter(({ key, value }) => isSecretKey(key) || (isOneValue && looksRandom(value)));
}

function candidatesIn({ text, path }: UserText, reasonOf: Evidence['reasonOf']): readonly Candidate[] {
  const secrets = secretsIn(text).flatMap(({ secret, values }) => from(secretSource(secret), values));
  const isInSecret = ({ value }: FoundValue) => secrets.some((one) => one.value === value);
  const recognized = recognizedValues(text).filter((found) => !isInSecret(found));
  if (path === undefined)
    return [
      ...secrets,
      ...from(COMMANDS, [...recognized, ...flagValues(text).filter((one) => !isInSecret(one))]),
    ];
  const reason = reasonOf(path, text);
  const own = reason === undefined ? [] : valuesOfPrivateFile(path, text, reason);
  // A Secret's data counts by what it encodes.
  const plain = own.filter(({ value }) => secrets.length === 0 || decodedText(value) === undefined);
  return [...secrets, ...from({ name: path, kind: reason ?? 'key' }, [...recognized, ...plain])];
}

function candidatesOf({ texts, survey, reasonOf }: Evidence): readonly Candidate[] {
  const seenAt = (seenAtUs: number, candidates: readonly Candidate[]) =>
    candidates.map((candidate) => ({ ...candidate, seenAtUs }));
  return [
    ...texts.flatMap((text) => candidatesIn(text, reasonOf)),
    ...survey.secrets.flatMap(({ name, data, atUs }) =>
      seenAt(atUs, from(secretSource(name), valuesOfData(data))),
    ),
    ...survey.derivedFiles.flatMap(({ path, text, atUs }) =>
      seenAt(atUs, candidatesIn({ path: relativeToHome(path), text, atUs }, reasonOf)),
    ),
  ];
}

const isPasswordKey = (key: string): boolean => new RegExp(`${PASSWORD_KEY}$`).test(key);

const URL_WITH_HOST = /^\w+:\/\/(?:\S*@)?([^\s/:]+)(?::\d+)?(?:\/[a-z_/-]*)?$/;

/** An address in the cluster counts as known, because it keeps its meaning when only its password is replaced. */
function isKnown({ key, value, source }: Candidate, vocabulary: Vocabulary): boolean {
  const [, host] = URL_WITH_HOST.exec(value) ?? [];
  if (host !== undefined) return vocabulary.knows(host);
  // A credential may have ended up in an object's label or field.
  const isSecret = isSecretKey(key) || source.kind === 'secret';
  return vocabulary.knows(value) && !(isSecret && looksRandom(value));
}

/** `TLS_SECRET`, or a field of another kind of file, may refer to a credential and not hold one. */
const holdsCredential = ({ key, value, source }: Candidate, vocabulary: Vocabulary): boolean =>
  isPasswordKey(key) ||
  (isSecretKey(key) && ['env', 'secret'].includes(source.kind) && !vocabulary.isName(value));

/** Undefined for a setting, such as a port, `true` or the name of a Service. */
function reachOf(candidate: Candidate, vocabulary: Vocabulary): Reach | undefined {
  const { key, value, source } = candidate;
  if (NO_CREDENTIAL.test(value) || (QUANTITY_WITH_UNIT.test(value) && !isSecretKey(key))) return undefined;
  if (isKnown(candidate, vocabulary)) return holdsCredential(candidate, vocabulary) ? 'key' : undefined;
  const isSecret = isSecretKey(key) || (source.kind === 'secret' && !/port/i.test(key));
  if (value.length < 4 || /^\d{1,5}$/.test(value)) return isSecret ? 'key' : undefined;
  const isShort = value.length < 8 || /^(?:[a-z]{1,11}|\d+)$/.test(value);
  return isShort && !looksRandom(value) ? 'word' : 'anywhere';
}

class Origins {
  readonly #texts: readonly UserText[];
  readonly #published: string;
  readonly #seenAtUs: Map<string, number>;

  constructor({ texts, published, survey }: Evidence, candidates: readonly Candidate[]) {
    this.#texts = texts.map((one) => ({ ...one, text: withDecoded(one.text) }));
    this.#published = withDecoded(published.join('\n'));
    // A kubeconfig has its keys in base64.
    const seen = survey.tokenSeenAtUs.flatMap(([token, atUs]) =>
      withDecoded(token)
        .split('\n')
        .map((line) => [line, atUs] as const),
    );
    this.#seenAtUs = new Map(seen.toReversed());
    for (const { value, seenAtUs = Infinity } of candidates) {
      const token = firstLineOf(value);
      this.#seenAtUs.set(token, Math.min(seenAtUs, this.#seenAtUs.get(token) ?? Infinity));
    }
  }

  /** `absent` if the user never entered it, and `made-up` if a lesson, a lab or the simulation had it first. */
  of({ value, seenAtUs = Infinity }: Candidate, pattern: ValuePattern): 'user' | 'made-up' | 'absent' {
    const first = this.#texts.find(({ text }) => pattern.occursIn(text));
    if (first === undefined) return 'absent';
    const earliestUs = Math.min(seenAtUs, this.#seenAtUs.get(firstLineOf(value)) ?? Infinity);
    return earliestUs < first.atUs || pattern.occursIn(this.#published) ? 'made-up' : 'user';
  }
}

const firstLineOf = (value: string): string => value.split('\n', 1)[0]?.trim() ?? '';

function merged(candidate: Candidate, reach: Reach, known: Credential | undefined): Credential {
  const { key, value, source, isBase64 = false } = candidate;
  const widest = known && REACHES.indexOf(known.reach) > REACHES.indexOf(reach) ? known.reach : reach;
  const others = known?.sources.filter(({ name }) => name !== source.name) ?? [];
  return {
    value,
    isBase64: isBase64 || known?.isBase64 === true,
    isOrdinary:
      (known?.isOrdinary ?? true) &&
      !isSecretKey(key) &&
      /^[A-Z]?[a-z]{1,11}(?:[ -][A-Z]?[a-z]{1,11})*$|^[\d.]+$/.test(value),
    reach: widest,
    pattern: new ValuePattern(value, widest),
    keys: new Set([...(known?.keys ?? []), key]),
    sources: [...others, source],
  };
}

/** The longest first, because one may contain another. */
export function credentialsOf(evidence: Evidence): readonly Credential[] {
  const candidates = candidatesOf(evidence);
  if (candidates.length === 0) return [];
  const origins = new Origins(evidence, candidates);
  const credentials = new Map<string, Credential>();
  const judged = new Set<string>();
  function judge(candidate: Candidate): void {
    const { key, value, source } = candidate;
    const reach = reachOf(candidate, evidence.vocabulary);
    const id = JSON.stringify([source.name, key, value]);
    if (reach === undefined || judged.has(id)) return;
    judged.add(id);
    const credential = merged(candidate, reach, credentials.get(value));
    const origin = origins.of(candidate, credential.pattern);
    if (origin === 'user') credentials.set(value, credential);
    if (origin !== 'absent') return;
    // The shell or a template may have put it together.
    for (const part of partsOf(value))
      if (part.length >= PART_LENGTH_MIN) judge({ ...candidate, value: part, isBase64: false });
  }
  for (const candidate of candidates) judge(candidate);
  return [...credentials.values()].toSorted((a, b) => b.value.length - a.value.length);
}
