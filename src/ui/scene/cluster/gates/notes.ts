/** What a stage found out about the request, in a few short lines. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { RequestFacts } from '../../../../protocol/request-facts.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { authorizationOf } from '../../../trace/api-requests/authorization.ts';
import { byNotability, shortPathOf, shortValueOf } from '../../../trace/api-requests/field-changes.ts';
import { reasonOf } from '../../../trace/api-requests/request-model.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Passage, Stage } from './passage.ts';

const CHANGES_MAX = 3;

interface NoteSource {
  readonly t: Translate;
  readonly trace: TraceWindow;
  readonly passage: Passage;
  readonly facts: RequestFacts;
}

/** The facts are fetched from the engine, and a rejection does not wait for them. */
type EarlySource = Omit<NoteSource, 'facts'> & { readonly facts: RequestFacts | undefined };

/** A long message would be cut off in the middle. */
const firstClauseOf = (message: string): string =>
  message.length > 160 ? (message.replace(/^\[/, '').split(/, | \(/)[0] ?? '') : message;

function permissionOf({ t, trace, passage, facts }: NoteSource): readonly string[] {
  const decision = authorizationOf(trace, facts, passage.model.request.dueAtUs);
  const { verb, resource, path } = facts.attributes;
  const action = `${verb} ${resource ?? path}`;
  if (decision.by !== 'rbac')
    return [
      t('gates.allowed', {
        action,
        by: decision.by === 'node' ? t('gates.nodeAuthorizer') : 'system:masters',
      }),
    ];
  const { role, binding } = decision.grant;
  return [
    t('gates.allowed', { action, by: `${role.kind} ${role.name}` }),
    // Among several stages, each has room for one line.
    ...(passage.subjects.length > 2
      ? []
      : [t('gates.bound', { binding: `${binding.kind} ${binding.name}` })]),
  ];
}

const UID_LETTERS = 8;

/** A 401 says nothing about its cause, and a 409 leaves out the two versions. */
function rejectionOf({ t, trace, passage: { model }, facts }: EarlySource): readonly string[] {
  const { code, message, request, storedVersion } = model;
  if (code === '409' && facts?.sentVersion && message.includes('has been modified'))
    return [t('gates.stale', { sent: facts.sentVersion, stored: storedVersion }), t('gates.modified')];
  if (code !== '401') return [firstClauseOf(reasonOf(model)) || statusText(code)];
  const claimed = facts?.tokenAccount;
  const account = claimed && (trace.objectAt(claimed.key, request.dueAtUs)?.object as KubeObject | undefined);
  const [sent, stored] = [claimed?.uid, account?.metadata.uid].map((uid) => uid?.slice(0, UID_LETTERS));
  if (!sent || sent === stored) return [t('gates.unknownUser')];
  return [t('gates.unknownUser'), stored ? t('gates.otherUid', { sent, stored }) : t('gates.noAccount')];
}

/** One default, and then what admission plugins added. */
function changesOf({ t, facts: { defaults, mutations } }: NoteSource): readonly string[] {
  const [first, ...others] = byNotability(defaults ?? []);
  const changes = [...(first ? [first] : []), ...byNotability(mutations), ...others].slice(0, CHANGES_MAX);
  return changes.length === 0
    ? [t('gates.unchanged')]
    : changes.map((change) => `${change.sign} ${shortPathOf(change)}: ${shortValueOf(change)}`);
}

export function notesOf(stage: Stage, source: EarlySource): readonly string[] {
  const { t, passage, facts } = source;
  const { model, states } = passage;
  if (states[stage] === 'failed') return rejectionOf(source);
  if (states[stage] !== 'done' || facts === undefined) return [];
  if (stage === 'authentication') return [t('gates.user', { name: facts.user })];
  if (stage === 'authorization') return permissionOf({ ...source, facts });
  if (stage === 'mutation') return changesOf({ ...source, facts });
  if (stage !== 'storage') return [t(`gates.${stage}.passed`)];
  if (model.written) return [t('gates.stored', { version: String(model.written.resourceVersion) })];
  return [t(model.etcd === null ? 'gates.withoutEtcd' : 'gates.notWritten')];
}
