/** Which annotations and values are accepted. Models the Validator and Risk fields in internal/ingress/annotations. */
import { INGRESS_NGINX_PREFIX as PREFIX } from '../../../../../kube/support/network-fields.ts';

type Annotations = Readonly<Record<string, string>>;
type Validator = (value: string) => boolean;

/** What strconv.ParseBool takes. */
export const BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...['1', 't', 'T', 'TRUE', 'true', 'True'].map((text) => [text, true] as const),
  ...['0', 'f', 'F', 'FALSE', 'false', 'False'].map((text) => [text, false] as const),
]);
const BASIC = /^[\w/.~:-]*$/;
const PATH_WITH_GROUPS = /^[\w/.~:$-]*$/;
const REGEX = /^[\w/.~:^$[\](){}*+?|&=\\-]*$/;

const exact =
  (pattern: RegExp): Validator =>
  (value) =>
    pattern.test(value);
const trimmed =
  (pattern: RegExp): Validator =>
  (value) =>
    pattern.test(value.trim());
const withoutSpaces =
  (pattern: RegExp): Validator =>
  (value) =>
    pattern.test(value.replaceAll(' ', ''));

/** Only these annotations' parsers return a validation error, which denies the Ingress. */
const STRICT = {
  'client-body-buffer-size': withoutSpaces(/^\d+[bkmg]?$/i),
  'http2-push-preload': (value: string) => BOOLEANS.has(value),
  // Upstream's equivalent pattern nests repetitions, which takes exponential time in JavaScript.
  'ssl-ciphers': withoutSpaces(/^([\w!:+-]|@STRENGTH|@SECLEVEL=[0-5])*$/),
  'upstream-vhost': trimmed(REGEX),
};

/** The other parsers use the default instead. Their Booleans and integers are valid if they parse. */
export const VALIDATORS = {
  ...STRICT,
  'app-root': exact(PATH_WITH_GROUPS),
  'backend-protocol': trimmed(/^(auto_http|https?|grpcs?|fcgi)$/i),
  'canary-by-cookie': withoutSpaces(BASIC),
  'canary-by-header': withoutSpaces(BASIC),
  'canary-by-header-pattern': exact(REGEX),
  'canary-by-header-value': withoutSpaces(BASIC),
  'proxy-next-upstream': exact(
    /^((error|timeout|invalid_header|http_(50[0234]|40[34]|429)|non_idempotent|off)[ \t\f]?)+$/,
  ),
  'rewrite-target': exact(PATH_WITH_GROUPS),
};

const LEVELS = ['low', 'medium', 'high', 'critical'];
const RISKS = [
  ['ExternalAuth', 'critical', ['auth-snippet']],
  ['ConfigurationSnippet', 'critical', ['configuration-snippet']],
  ['ModSecurity', 'critical', ['modsecurity-snippet']],
  ['ServerSnippet', 'critical', ['server-snippet']],
  ['StreamSnippet', 'critical', ['stream-snippet']],
  [
    'Canary',
    'medium',
    ['canary-by-cookie', 'canary-by-header', 'canary-by-header-pattern', 'canary-by-header-value'],
  ],
  ['Proxy', 'medium', ['proxy-next-upstream']],
  ['Rewrite', 'medium', ['app-root', 'force-ssl-redirect', 'preserve-trailing-slash', 'rewrite-target']],
] as const;

export function riskDenialOf(annotations: Annotations, allowedLevel = 'High'): string | undefined {
  const allowed = LEVELS.indexOf(allowedLevel.toLowerCase());
  const [group] =
    RISKS.find(
      ([, level, names]) =>
        LEVELS.indexOf(level) > allowed && names.some((name) => PREFIX + name in annotations),
    ) ?? [];
  return group && `annotation group ${group} contains risky annotation based on ingress configuration`;
}

export function valueDenialOf(annotations: Annotations): string | undefined {
  for (const [name, isValid] of Object.entries(STRICT)) {
    const value = annotations[PREFIX + name];
    if (value && !isValid(value)) return `annotation ${PREFIX}${name} contains invalid value`;
  }
  return undefined;
}
