/** Which of the Pod Security Standards a Namespace asks for. Models k8s.io/pod-security-admission/api helpers.go. */
import { invalidValue, type FieldError } from '../../../../kube/api/field-error.ts';

const LEVELS = ['privileged', 'baseline', 'restricted'] as const;

export type Level = (typeof LEVELS)[number];

/** A level as it stood in one minor version of Kubernetes; `Infinity` is `latest`. */
export interface Standard {
  readonly level: Level;
  readonly minor: number;
}

/** What is refused, what is written into the audit log, and what is only warned of. */
export interface SecurityPolicy {
  readonly enforce: Standard;
  readonly audit: Standard;
  readonly warn: Standard;
}

export interface ReadPolicy {
  readonly policy: SecurityPolicy;
  /** Labels that say nothing known; the policy is whole nevertheless. */
  readonly errors: readonly FieldError[];
}

type Mode = keyof SecurityPolicy;

const PREFIX = 'pod-security.kubernetes.io/';
const ANYTHING: Standard = { level: 'privileged', minor: Infinity };
const NOTHING_ASKED: ReadPolicy = {
  policy: { enforce: ANYTHING, audit: ANYTHING, warn: ANYTHING },
  errors: [],
};

/** How much stricter `a` is than `b`; negative when it is laxer. */
export const compareLevels = (a: Level, b: Level): number => LEVELS.indexOf(a) - LEVELS.indexOf(b);

/** `restricted:latest`, `baseline:v1.30`. */
export const standardText = ({ level, minor }: Standard): string =>
  `${level}:${minor === Infinity ? 'latest' : `v1.${minor}`}`;

type Labels = Readonly<Record<string, string>>;

/** An unknown level refuses as much as there is, but neither warns nor is it written down. */
function levelOf(labels: Labels, mode: Mode, errors: FieldError[]): Level {
  const text = labels[PREFIX + mode];
  if (text === undefined) return 'privileged';
  const level = LEVELS.find((known) => known === text);
  if (level !== undefined) return level;
  errors.push(invalidValue(`metadata.labels[${PREFIX}${mode}]`, text, `must be one of ${LEVELS.join(', ')}`));
  return mode === 'enforce' ? 'restricted' : 'privileged';
}

function minorOf(labels: Labels, mode: Mode, errors: FieldError[]): number {
  const label = `${PREFIX}${mode}-version`;
  const text = labels[label] ?? 'latest';
  if (text === 'latest') return Infinity;
  const minor = /^v1\.(0|[1-9]\d{0,17})$/.exec(text)?.[1];
  if (minor !== undefined) return Number(minor);
  errors.push(invalidValue(`metadata.labels[${label}]`, text, 'must be "latest" or "v1.x"'));
  return Infinity;
}

/** The policy that a Namespace's labels make. What is enforced is also warned of, unless the labels say what to warn of. */
export function securityPolicyOf(labels: Labels | undefined): ReadPolicy {
  let isAsked = false;
  for (const key in labels) isAsked ||= key.startsWith(PREFIX);
  if (labels === undefined || !isAsked) return NOTHING_ASKED;
  const errors: FieldError[] = [];
  const read = (mode: Mode): Standard => ({
    level: levelOf(labels, mode, errors),
    minor: minorOf(labels, mode, errors),
  });
  const enforce = read('enforce');
  const audit = read('audit');
  const warn = read('warn');
  const isEnforced = enforce.level !== 'privileged' && labels[`${PREFIX}enforce`] === enforce.level;
  if (!isEnforced || labels[`${PREFIX}warn`] !== undefined)
    return { policy: { enforce, audit, warn }, errors };
  const minor = labels[`${PREFIX}warn-version`] === undefined ? enforce.minor : warn.minor;
  return { policy: { enforce, audit, warn: { level: enforce.level, minor } }, errors };
}
