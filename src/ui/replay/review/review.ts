/** A request that only asks: what a user may do, who the user is, or for a token. One click. */
import { claimsOf } from '../../../kube/api/service-account-token.ts';
import type { Caption } from '../../../protocol/cited-text.ts';
import { citeRequests, citeResponses, requestFact } from '../command/call-evidence.ts';
import type { AccessFacts, SceneFacts } from '../../../protocol/request-facts.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import { chainOf, isMissingAccount, userLinkOf } from '../../story/motions/gates.ts';
import { authorizationOf } from '../../trace/api-requests/authorization.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Run } from '../command/runs.ts';
import { drawAnswer } from '../parts/answer.ts';
import { firstOf } from '../parts/first-of.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { terminalOf } from '../parts/processing.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption } from '../parts/texts.ts';
import { absencePill, REQUEST_COLOUR } from '../parts/trails.ts';
import { chainContents, citeAnswer, type Step } from './chain.ts';

const SIBLINGS_MAX = 3;
/** The authorizer looks at no binding for this group, although it is bound to this role. */
const SUPERUSERS = 'system:masters';
const SUPERUSER_ROLE = { kind: 'ClusterRole', name: 'cluster-admin' } as const;

interface Question {
  readonly call: Call;
  readonly facts: SceneFacts;
  readonly lines: readonly OutputLine[];
  readonly run: Run;
  readonly cluster: Snapshot;
  readonly t: Translate;
}

interface Review extends Caption {
  readonly title: string;
  readonly steps: readonly Step[];
  readonly lines: readonly OutputLine[];
  readonly response: string;
  /** The colour of a yes or a no. */
  readonly verdict?: string;
}

const step = (kind: string, name: string, more: Partial<Step> = {}): Step => ({
  kind,
  name,
  isMissing: false,
  ...more,
});

const RBAC = 'rbac.authorization.k8s.io';

/** Cites the objects among the steps. A Role or a RoleBinding is in `namespace`. */
function withRecords(
  steps: readonly Step[],
  user: string,
  namespace: string,
  cluster: Snapshot,
): readonly Step[] {
  const folders = new Map([
    ['ServiceAccount', `serviceaccounts/${user.split(':')[2] ?? namespace}`],
    ['Role', `roles.${RBAC}/${namespace}`],
    ['RoleBinding', `rolebindings.${RBAC}/${namespace}`],
    ['ClusterRole', `clusterroles.${RBAC}`],
    ['ClusterRoleBinding', `clusterrolebindings.${RBAC}`],
  ]);
  return steps.map((one) => {
    const key = `${folders.get(one.kind)}/${one.name}`;
    return cluster.get(key) ? { ...one, record: cluster.evidenceOf(key) } : one;
  });
}

function accessReview({ call, lines, run, cluster, t }: Question, access: AccessFacts): Review {
  const { verb, resource, name, subresource, path, namespace } = access.attributes;
  const wanted = `${verb} ${[resource ?? path, name, subresource].filter(Boolean).join('/')}`;
  const { by } = authorizationOf(cluster.trace, access, cluster.us);
  const [answer, verdict] = by === 'nobody' ? (['no', TONES.bad] as const) : (['yes', TONES.good] as const);
  const isBuiltIn = by === 'superuser' || by === 'node';
  const chain = [
    ...chainOf(access, wanted, cluster, t),
    ...(isBuiltIn ? [step(t('replay.review.allowed'), wanted)] : []),
  ];
  const why = firstOf<'builtIn' | 'noAccount' | 'unbound' | 'yes' | 'no'>(
    [
      [isBuiltIn, 'builtIn'],
      [isMissingAccount(access.user, cluster), 'noAccount'],
      [chain[1]?.isMissing === true, 'unbound'],
    ],
    answer,
  );
  const printsAnswer = run.command === 'kubectl auth can-i' && run.stages.length === 0;
  const isAnswer = ({ stderrOf }: OutputLine) => printsAnswer && stderrOf === undefined;
  return {
    title: namespace === '' ? t('replay.review.clusterWide') : t('replay.review.inNamespace', { namespace }),
    steps: withRecords(chain, access.user, namespace, cluster).map((link, i) =>
      i === chain.length - 1 ? { ...link, key: 'answer' } : link,
    ),
    lines: lines.map((line) => ({ ...line, isWrapped: true, ...(isAnswer(line) && { key: 'answer' }) })),
    response: answer,
    verdict,
    ...caption(`review.${answer}`, `review.${why}`, {
      name: requestFact(userLinkOf(access.user, cluster).name, call),
      wanted: requestFact(wanted, call),
    }),
  };
}

/** A table of resources or URLs, and their verbs. The rows that not every user has get a key. */
function ruleLines(lines: readonly OutputLine[]): readonly OutputLine[] {
  return lines.map((line) => {
    const [resource = '', urls, names, verbs] = line.text.split(/ {2,}/);
    if (verbs === undefined || names === undefined) return line;
    const isUsual = resource === '' || resource.startsWith('selfsubject');
    const text = `${resource || urls}${names.startsWith('[') && names !== '[]' ? ` ${names}` : ''}   ${verbs}`;
    return resource === 'Resources'
      ? { text: `RESOURCE OR URL   ${verbs.toUpperCase()}` }
      : { text, ...(!isUsual && { key: 'own' }) };
  });
}

function rulesReview({ call, facts, lines, cluster, t }: Question): Review {
  const { namespace = '' } = (facts.sent as { spec?: { namespace?: string } } | undefined)?.spec ?? {};
  // No ordinary rule allows an empty verb, so this lists every binding of the user.
  const decision = authorizationOf(
    cluster.trace,
    {
      ...facts,
      groups: facts.groups.filter((group) => group !== SUPERUSERS),
      isNodeAuthorized: false,
      attributes: { ...facts.attributes, verb: '', namespace },
    },
    cluster.us,
  );
  const grants = decision.by === 'rbac' ? [decision.grant] : decision.by === 'nobody' ? decision.checked : [];
  const all = [
    ...(facts.groups.includes(SUPERUSERS) ? [SUPERUSER_ROLE] : []),
    ...grants.map(({ role }) => role),
  ];
  const roles = [...new Map(all.map((role) => [`${role.kind}/${role.name}`, role])).values()]
    .toSorted((a, b) => Number(a.name.startsWith('system:')) - Number(b.name.startsWith('system:')))
    .slice(0, SIBLINGS_MAX + 1);
  const user = userLinkOf(facts.user, cluster);
  const why = isMissingAccount(facts.user, cluster) ? 'review.noAccount' : 'review.rules';
  const granted = roles.map(({ kind, name }, i) =>
    step(kind, name, { isSibling: i > 0, ...(!name.startsWith('system:') && { key: 'own' }) }),
  );
  return {
    title: t('replay.review.inNamespace', { namespace }),
    steps: withRecords([user, ...granted], facts.user, namespace, cluster),
    lines: ruleLines(lines),
    response: t('replay.review.rules'),
    ...caption('review.rules', why, { name: requestFact(user.name, call) }),
  };
}

function identityReview({ call, facts, lines, run, cluster, t }: Question): Review {
  const { user, groups, credential } = facts;
  const source = 'as' in run.flags ? 'impersonated' : credential;
  const keyOf = ({ text }: OutputLine) => /^(Username|Groups) /.exec(text)?.[1];
  const own = { ...userLinkOf(user, cluster), key: 'Username' };
  return {
    title: t('scene.gate.authentication'),
    steps: [
      step(t('replay.review.credential'), t(`replay.review.source.${source}`)),
      ...withRecords([own], user, '', cluster),
      ...groups
        .slice(0, SIBLINGS_MAX)
        .map((name, i) => step('Group', name, { isSibling: i > 0, key: 'Groups' })),
    ],
    lines: lines.flatMap<OutputLine>((line) => {
      const key = keyOf(line);
      // One group on each line.
      return key
        ? line.text.split(/(?<=\S) (?=\S)/).map((text, i) => ({ text: i > 0 ? `    ${text}` : text, key }))
        : line;
    }),
    response: t('replay.review.identity'),
    ...caption('review.identity', source === 'impersonated' ? 'review.impersonated' : 'review.identity', {
      name: requestFact(own.name, call),
    }),
  };
}

function tokenReview({ call, lines, cluster, t }: Question): Review {
  const { attributes } = call;
  const claims = claimsOf(lines.at(-1)?.text ?? '');
  const minutes = claims && 'exp' in claims ? Math.round((claims.exp - claims.iat) / 60) : undefined;
  // A whole token is a credential, and its start is the same for all.
  const shortened = (text: string) =>
    text.replaceAll(/\beyJ[\w-]+\.[\w.-]+/g, (token) => `${token.slice(0, 24)}…`);
  return {
    title: 'TokenRequest',
    steps: [
      ...withRecords([step('ServiceAccount', attributes.name)], '', attributes.namespace, cluster),
      step(t('replay.review.signedWith'), t('replay.review.key')),
      step(
        t('replay.review.token'),
        minutes === undefined ? 'JWT' : t('replay.review.validFor', { n: minutes }),
        { key: lines.length > 0 ? 'token' : '' },
      ),
    ],
    lines: lines.map((line) => ({ ...line, text: shortened(line.text), key: 'token' })),
    response: t('replay.review.token'),
    ...caption('review.token', 'review.token', { name: requestFact(attributes.name, call) }),
  };
}

function otherReview({ call, facts: { kind = '', user }, lines, cluster, t }: Question): Review {
  return {
    title: kind,
    steps: [
      ...withRecords([userLinkOf(user, cluster)], user, '', cluster),
      step(t('replay.review.asks'), kind),
      step(t('replay.review.answer'), 'status', { key: '' }),
    ],
    lines,
    response: String(call.code),
    ...caption('review.other', 'review.other', { kind: requestFact(kind, call) }),
  };
}

function reviewOf(question: Question): Review {
  const { phases, attributes } = question.call;
  const { review } = (phases.at(-1)?.data ?? {}) as { readonly review?: AccessFacts };
  if (review) return accessReview(question, review);
  if (attributes.subresource === 'token') return tokenReview(question);
  if (attributes.resource === 'selfsubjectrulesreviews') return rulesReview(question);
  return attributes.resource === 'selfsubjectreviews' ? identityReview(question) : otherReview(question);
}

export const reviewPicture: Picture = (exchange, command, t) => {
  const call = exchange.calls.at(-1);
  if (call?.facts === undefined) return [];
  const atUs = answeredAtUs(exchange, command);
  const cluster = clusterAt(command.trace, call.response?.atUs ?? atUs);
  // Of several questions in one line, the last is drawn.
  const lines = linesOf(
    exchange.output.filter(({ id }) => id > (exchange.calls.length > 1 ? call.request.id : 0)),
  );
  const review = reviewOf({
    call,
    facts: call.facts,
    lines,
    run: exchange.run,
    cluster,
    t,
  });
  const { what, why, title, steps, verdict } = review;
  const response = citeResponses([call]);
  return [
    {
      atUs,
      chapter: 'answer',
      what,
      why,
      draw: (sketch) =>
        drawAnswer(sketch, {
          cluster,
          terminal: terminalOf(exchange, command, review.lines, t),
          request: t('replay.review.ask'),
          evidence: citeRequests([call]),
          response: {
            verb: review.response,
            colour: verdict ?? REQUEST_COLOUR,
            evidence: citeAnswer(steps, response),
          },
          gates: 3,
          title,
          etcdNote: absencePill(t('replay.notStored'), { ...sketch.scale, label: 13 }),
          contents: (room) => chainContents(steps, verdict, room, response),
        }),
    },
  ];
};
