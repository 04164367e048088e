/** What an open row of the waterfall shows. */
import type { FieldChange, RequestFacts } from '../../../../protocol/request-facts.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { Authentication, Authorization } from '../../../inside/apiserver/access-stages.tsx';
import { Mutation, Validation } from '../../../inside/apiserver/admission-stages.tsx';
import '../../../inside/apiserver/texts.ts';
import { useText } from '../../../kit/i18n.ts';
import { HIDDEN } from '../../../story/poses/fields.ts';
import { MessageTable } from './message-table.tsx';
import { RaftDiagram } from './raft-diagram.tsx';
import { isImpersonated, type RequestCourse, type Stage } from './request-course.ts';
import css from './time.module.css';

interface StageDetailProps {
  readonly stage: Stage;
  readonly course: RequestCourse;
  readonly facts: RequestFacts | undefined;
}

/** kube-apiserver moves a Secret's `stringData` into its `data`. */
function withoutSecrets(facts: RequestFacts): RequestFacts {
  if (facts.attributes.resource !== 'secrets') return facts;
  const hide = (change: FieldChange): FieldChange =>
    /^(?:data|stringData|metadata)\b/.test(change.path) ? { ...change, value: HIDDEN } : change;
  return { ...facts, defaults: facts.defaults?.map(hide) ?? null, mutations: facts.mutations.map(hide) };
}

function Content({ stage: { id }, course, facts }: StageDetailProps) {
  const t = useText();
  const { request, model, etcdMessages, watchEvents, messages, replication } = course;
  const table = (hops: RequestCourse['messages']) =>
    hops.length > 0 && <MessageTable hops={hops} originUs={request.atUs} />;
  if (id === 'watch') return table(watchEvents);
  const isLate = ({ atUs }: HopEvent) => atUs >= (replication?.committedAtUs ?? Number.POSITIVE_INFINITY);
  const own = messages.filter((hop) => etcdMessages.includes(hop) || hop.verb === 'MsgProp');
  if (id === 'proposal') return table(own.filter((hop) => !isLate(hop)));
  if (id === 'apply')
    return table(messages.filter((hop) => isLate(hop) && (own.includes(hop) || hop.verb === 'MsgApp')));
  if (id === 'read' || id === 'cache') return table(etcdMessages);
  if (facts === undefined) return <p>{t('inspector.asking')}</p>;
  if (id === 'authentication' && isImpersonated(course))
    return <p>{t('evidence.about.impersonation', { user: facts.user })}</p>;
  if (id === 'authentication') return <Authentication {...{ model, facts }} />;
  if (id === 'authorization') return <Authorization {...{ model, facts }} />;
  return (
    <>
      <Mutation model={model} facts={withoutSecrets(facts)} />
      <Validation {...{ model, facts }} />
    </>
  );
}

export function StageDetail(props: StageDetailProps) {
  const t = useText();
  const { id, state } = props.stage;
  const { request, replication, model, busyMembers } = props.course;
  if (id === 'wal') return replication && <RaftDiagram replication={replication} originUs={request.atUs} />;
  const isGate = id === 'authentication' || id === 'authorization' || id === 'admission';
  return (
    <div className={css.detail}>
      <p className={css.about}>{t(`evidence.about.${id}`)}</p>
      {id === 'proposal' && busyMembers.length > 0 && (
        <p>{t('evidence.about.busy', { members: new Intl.ListFormat(t.locale).format(busyMembers) })}</p>
      )}
      {state === 'failed' && !isGate && <p>{model.message}</p>}
      <Content {...props} />
    </div>
  );
}
