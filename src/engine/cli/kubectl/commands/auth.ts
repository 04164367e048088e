/** Who asks, and what they may do. Models kubectl pkg/cmd/auth: can-i and whoami. */
import { type PolicyRule, ruleRows } from '../describe/access.ts';
import { goText } from '../../../../kube/json/go-json.ts';
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { formatOf, printObjects } from '../output.ts';
import { missingArgument } from '../results.ts';
import { ask, discover, fail, print, printNotice, TYPED } from '../script.ts';
import { bodyOf, codeOf, failureOf } from '../status-text.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';

const AUTHORIZATION = 'authorization.k8s.io/v1';
const AUTHENTICATION = 'authentication.k8s.io/v1';
const RESOURCE_VERBS =
  'get list watch create update patch delete deletecollection use bind impersonate * approve sign escalate attest'.split(
    ' ',
  );
const URL_VERBS = 'get put post head options delete patch *'.split(' ');
/** Resources that only exist for rules. */
const RULE_ONLY = ['users', 'groups'];

function* review(apiVersion: string, kind: string, spec?: object): Step<Answer> {
  return yield* ask({
    method: 'POST',
    path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
    accept: TYPED,
    body: { apiVersion, kind, metadata: {}, ...(spec ? { spec } : {}), status: {} },
  });
}

/** A server that keeps reviews as if they were objects asks for their name: it cannot answer them. */
function reviewFailure(answer: Answer): string | undefined {
  return codeOf(answer) === 422
    ? 'kube-orrery: this kube-apiserver does not answer access reviews yet. kubernetes-admin may do everything'
    : failureOf(answer);
}

interface Question {
  readonly spec: object;
  readonly warnings: readonly string[];
}

function urlQuestion(verb: string, path: string): Question {
  return {
    spec: { nonResourceAttributes: { verb, path } },
    warnings: URL_VERBS.includes(verb) ? [] : [`verb '${verb}' is not a known verb`],
  };
}

function scopeWarning({ namespaced, plural, group }: Resource): readonly string[] {
  return namespaced
    ? []
    : [`resource '${plural}' is not namespace scoped${group === '' ? '' : ` in group '${group}'`}`];
}

function resourceQuestion(line: CommandLine, verb: string, word: string): Question {
  const slash = word.indexOf('/');
  const [type, name] = slash < 0 ? [word, ''] : [word.slice(0, slash), word.slice(slash + 1)];
  const known = type === '*' ? undefined : findResource(type);
  const isOdd = !known && type !== '*' && !RULE_ONLY.includes(type);
  const everywhere = isOn(line, 'all-namespaces');
  const subresource = valueOfFlag(line, 'subresource');
  const attributes = {
    ...(everywhere ? {} : { namespace: namespaceOf(line) }),
    verb,
    ...(known && known.group !== '' ? { group: known.group } : {}),
    resource: known?.plural ?? type,
    ...(subresource === '' ? {} : { subresource }),
    ...(name === '' ? {} : { name }),
  };
  return {
    spec: { resourceAttributes: attributes },
    warnings: [
      ...(isOdd ? [`the server doesn't have a resource type '${type}'`] : []),
      ...(known && !everywhere ? scopeWarning(known) : []),
      ...(RESOURCE_VERBS.includes(verb) ? [] : [`verb '${verb}' is not a known verb`]),
    ],
  };
}

interface Access {
  readonly status?: {
    readonly allowed?: boolean;
    readonly reason?: string;
    readonly evaluationError?: string;
  };
}

function accessText({ status = {} }: Access): string {
  if (status.allowed) return 'yes';
  return ['no', status.reason, status.evaluationError].filter(Boolean).join(' - ');
}

function* listRules(line: CommandLine): Script {
  const answer = yield* review(AUTHORIZATION, 'SelfSubjectRulesReview', { namespace: namespaceOf(line) });
  const failure = reviewFailure(answer);
  if (failure !== undefined) return yield* fail(failure);
  const { status = {} } = bodyOf<{
    readonly status?: {
      readonly resourceRules?: readonly PolicyRule[];
      readonly nonResourceRules?: readonly PolicyRule[];
      readonly incomplete?: boolean;
      readonly evaluationError?: string;
    };
  }>(answer);
  if (status.incomplete)
    yield* printNotice(`Warning: the list may be incomplete: ${status.evaluationError ?? ''}`);
  const rows = ruleRows([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])]);
  const header = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  yield* print(alignColumns(isOn(line, 'no-headers') ? rows : [header, ...rows]));
  return 0;
}

function canIError(line: CommandLine): string | undefined {
  if (isOn(line, 'list')) {
    if (line.args.length > 0) return 'list option must be specified with no arguments';
    return isOn(line, 'quiet') || isOn(line, 'all-namespaces') || line.flags.has('subresource')
      ? "list option can't be specified with neither quiet, all-namespaces nor subresource options"
      : undefined;
  }
  if (line.args.length !== 2)
    return missingArgument(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  if (line.args[1]?.startsWith('/') && line.flags.has('subresource'))
    return '--subresource can not be used with NonResourceURL';
  return isOn(line, 'no-headers') ? '--no-headers cannot be set without --list specified' : undefined;
}

/** kubectl auth can-i VERB RESOURCE: ends with 1 for a no. */
export function* canI(line: CommandLine, shell: Shell): Script {
  const wrong = canIError(line);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  if (isOn(line, 'list')) return yield* listRules(line);
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const [verb = '', what = ''] = line.args;
  const { spec, warnings } = what.startsWith('/')
    ? urlQuestion(verb, what)
    : resourceQuestion(line, verb, what);
  for (const warning of warnings) yield* printNotice(`Warning: ${warning}\n\n`);
  const answer = yield* review(AUTHORIZATION, 'SelfSubjectAccessReview', spec);
  const failure = reviewFailure(answer);
  if (failure !== undefined) return yield* fail(failure);
  const access = bodyOf<Access>(answer);
  if (!isOn(line, 'quiet')) yield* print(accessText(access));
  return access.status?.allowed ? 0 : 1;
}

interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

function userTable({ username, uid, groups = [], extra = {} }: UserInfo): string {
  return alignColumns([
    ['ATTRIBUTE', 'VALUE'],
    ...(username ? [['Username', username]] : []),
    ...(uid ? [['UID', uid]] : []),
    ...(groups.length > 0 ? [['Groups', goText(groups)]] : []),
    ...Object.keys(extra)
      .sort()
      .map((key) => [`Extra: ${key}`, goText(extra[key])]),
  ]);
}

/** kubectl auth whoami. */
export function* whoAmI(line: CommandLine): Script {
  const answer = yield* review(AUTHENTICATION, 'SelfSubjectReview');
  const failure = reviewFailure(answer);
  if (failure !== undefined) return yield* fail(failure);
  const body = bodyOf<KubeObject & { readonly status?: { readonly userInfo?: UserInfo } }>(answer);
  const format = formatOf(line);
  if (typeof format === 'string' || format.kind === 'text' || format.kind === 'name') {
    yield* print(userTable(body.status?.userInfo ?? {}));
    return 0;
  }
  yield* printObjects(line, format, [body], false);
  return 0;
}
