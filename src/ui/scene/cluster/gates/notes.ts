/** What a stage found out about the request, in a few short lines. */
import type { RequestFacts } from '../../../../protocol/request-facts.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { authorizationOf } from '../../../trace/api-requests/authorization.ts';
import { byNotability, shortPathOf, shortValueOf } from '../../../trace/api-requests/field-changes.ts';
import { reasonOf } from '../../../trace/api-requests/request-model.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Passage, Stage } from './passage.ts';

const CHANGES_MAX = 3;

export interface NoteSource {
  readonly t: Translate;
  readonly trace: TraceWindow;
  readonly passage: Passage;
  readonly facts: RequestFacts;
}

function permissionOf({ t, trace, passage, facts }: NoteSource): string {
  const decision = authorizationOf(trace, facts, passage.model.request.dueAtUs);
  const { verb, resource, path } = facts.attributes;
  const action = `${verb} ${resource ?? path}`;
  if (decision.by !== 'rbac')
    return t('gates.allowed', { action, by: decision.by === 'node' ? 'Node' : 'system:masters' });
  return t('gates.allowed', { action, by: `${decision.grant.role.kind} ${decision.grant.role.name}` });
}

/** One default, and then what admission plugins added. */
function changesOf({ t, facts: { defaults, mutations } }: NoteSource): readonly string[] {
  const [first, ...others] = byNotability(defaults ?? []);
  const changes = [...(first ? [first] : []), ...byNotability(mutations), ...others].slice(0, CHANGES_MAX);
  return changes.length === 0
    ? [t('gates.unchanged')]
    : changes.map((change) => `${change.sign} ${shortPathOf(change)}: ${shortValueOf(change)}`);
}

export function notesOf(stage: Stage, source: NoteSource): readonly string[] {
  const { t, passage, facts } = source;
  const { model, states } = passage;
  if (states[stage] === 'failed') return [reasonOf(model) || t('gates.unknownUser')];
  if (states[stage] !== 'done') return [];
  if (stage === 'authentication') return [t('gates.user', { name: facts.user })];
  if (stage === 'authorization') return [permissionOf(source)];
  if (stage === 'mutation') return changesOf(source);
  if (stage !== 'storage') return [t(`gates.${stage}.passed`)];
  return model.written ? [t('gates.stored', { version: String(model.written.resourceVersion) })] : [];
}
