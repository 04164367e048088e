/** What a stage found out about the request, in a few short lines. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { authorizationOf } from '../../../trace/api-requests/authorization.ts';
import { byNotability, shortPathOf, shortValueOf } from '../../../trace/api-requests/field-changes.ts';
import { reasonOf } from '../../../trace/api-requests/request-model.ts';
import { patchOf, shortPatchLine, verdictOf } from '../../../trace/api-requests/webhook-calls.ts';
import '../admission/webhook-texts.ts';
import type { Reading } from './declaration.ts';
import type { GateName, Passage } from './passage.ts';

const CHANGES_MAX = 3;
const WEBHOOK_GATES = { mutating: 'mutation', validating: 'admission' } as const;

export interface Finding {
  readonly label: string;
  readonly value: string;
  /** It is something that the cluster's owner has added to the gate. */
  readonly isPolicy?: boolean;
}

interface Source extends Pick<Reading, 't' | 'trace'> {
  readonly passage: Passage;
}

/** A long message would be cut off in the middle. */
const firstClauseOf = (message: string): string =>
  message.length > 160 ? (message.replace(/^\[/, '').split(/, | \(/)[0] ?? '') : message;

const decisionOf = ({ trace, passage: { facts, model } }: Source) =>
  facts && authorizationOf(trace, facts, model.request.dueAtUs);

function permissionOf(source: Source): Finding {
  const [{ t }, decision] = [source, decisionOf(source)];
  if (decision?.by === 'rbac') return { label: decision.grant.role.kind, value: decision.grant.role.name };
  return decision?.by === 'superuser'
    ? { label: t('gates.group'), value: 'system:masters' }
    : { label: '', value: t('gates.allowed') };
}

function userOf({ t, trace, passage }: Source): Finding {
  const event = trace.eventById(passage.model.phase);
  const { user = '' } = (event?.kind === 'phase' ? event.data : {}) as { readonly user?: string };
  const account = /^system:serviceaccount:.*:(.*)/.exec(user)?.[1];
  if (account) return { label: 'ServiceAccount', value: account };
  // A system user's name is too long for one line.
  const prefix = /^system:(?:node:)?/.exec(user)?.[0] ?? '';
  return { label: prefix || t('gates.user'), value: user.slice(prefix.length) };
}

const UID_LETTERS = 8;

/** A 401 says nothing about its cause, and a 409 leaves out the two versions. */
function rejectionOf({ t, trace, passage: { model, facts } }: Source): readonly string[] {
  const { code, refusal, request, storedVersion } = model;
  if (refusal?.kind === 'conflict' && facts?.sentVersion)
    return [t('gates.stale', { sent: facts.sentVersion, stored: storedVersion }), t('gates.modified')];
  if (code !== '401') return [firstClauseOf(reasonOf(model))];
  const claimed = facts?.tokenAccount;
  const account = claimed && (trace.objectAt(claimed.key, request.dueAtUs)?.object as KubeObject | undefined);
  const [sent, stored] = [claimed?.uid, account?.metadata.uid].map((uid) => uid?.slice(0, UID_LETTERS));
  if (!sent || sent === stored) return [t('gates.unknownUser')];
  return [t('gates.unknownUser'), stored ? t('gates.otherUid', { sent, stored }) : t('gates.noAccount')];
}

export function outcomeOf(source: Source): readonly string[] {
  const [{ t }, { model, failed }] = [source, source.passage];
  if (failed) return rejectionOf(source);
  const decision = decisionOf(source);
  const binding = decision?.by === 'rbac' && decision.grant.binding;
  return [
    model.written
      ? t('gates.stored', { version: String(model.written.resourceVersion) })
      : t(model.etcd === null ? 'gates.withoutEtcd' : 'gates.notWritten'),
    ...(binding ? [t('gates.bound', { binding: `${binding.kind} ${binding.name}` })] : []),
  ];
}

const changeCountOf = ({ facts }: Passage): number =>
  (facts?.defaults?.length ?? 0) + (facts?.mutations.length ?? 0);

/** A webhook's patch, one default, and then what admission plugins added. */
export function changesOf({ t, passage }: Source): readonly string[] {
  const [{ facts, calls, failed, subjects }, n] = [passage, changeCountOf(passage)];
  // They would distract from a rejection.
  if (failed && n > 1 && calls.length === 0 && !subjects.includes('mutation'))
    return [t('gates.someFields', { n })];
  const [first, ...others] = byNotability(facts?.defaults ?? []);
  const fields = [...(first ? [first] : []), ...byNotability(facts?.mutations ?? []), ...others].map(
    (change) => `${change.sign} ${shortPathOf(change)}: ${shortValueOf(change)}`,
  );
  const patches = calls.filter((call) => verdictOf(call) === 'patched').flatMap(patchOf);
  return [...new Set([...patches.map(shortPatchLine), ...fields])].slice(0, CHANGES_MAX);
}

export function podSecurityOf({ t, trace }: Reading, namespace: string, us: number): Finding | undefined {
  const object = trace.objectAt(`namespaces/${namespace}`, us)?.object as KubeObject | undefined;
  const level = object?.metadata.labels?.['pod-security.kubernetes.io/enforce'];
  return level ? { label: t('gates.podSecurity'), value: level, isPolicy: true } : undefined;
}

const mutationOf = ({ t, passage }: Source): Finding =>
  passage.facts
    ? { label: t('gates.fieldsSet'), value: String(changeCountOf(passage)) }
    : { label: '', value: t('gates.passed') };

function passOf(gate: GateName, source: Source): Finding {
  if (gate === 'authentication') return userOf(source);
  if (gate === 'authorization') return permissionOf(source);
  if (gate === 'mutation') return mutationOf(source);
  return { label: source.t(`gates.${gate}.rules`), value: source.t('gates.passed') };
}

export function findingOf(gate: GateName, source: Source, policy: Finding | undefined): Finding | undefined {
  const [{ t }, { states, calls, model }] = [source, source.passage];
  const call = calls.find(({ phase }) => WEBHOOK_GATES[phase] === gate);
  if (call) {
    const value = t(call.result ? `webhookScene.verdict.${verdictOf(call)}` : 'gates.waiting');
    return { label: `Webhook ${call.configuration}`, value, isPolicy: true };
  }
  if (states[gate] === 'done') return policy ?? passOf(gate, source);
  if (states[gate] === 'skipped') return { label: '', value: t('gates.skipped') };
  if (states[gate] !== 'failed') return policy;
  // A quota rejects at the same gate as Pod Security.
  if (policy && model.refusal?.kind === 'podSecurity') return policy;
  return { label: gate === 'validation' ? t('gates.validation.rules') : '', value: t('gates.rejected') };
}
