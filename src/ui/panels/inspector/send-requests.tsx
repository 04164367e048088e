import { UsersRound } from 'lucide-react';
import { useMemo } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useObjects } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import { RequestsPopover } from '../traffic/requests-popover.tsx';
import css from './inspector.module.css';
import { Section } from './section.tsx';
import './texts.ts';

/** People outside ask what is selected. */
export function SendRequests() {
  const t = useText();
  return (
    <RequestsPopover
      side="bottom"
      trigger={
        <Button size="small" icon={UsersRound}>
          {t('traffic.send')}
        </Button>
      }
    />
  );
}

interface SliceLike {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly endpoints?:
    | readonly {
        readonly targetRef?: { readonly kind?: string; readonly name?: string };
        readonly conditions?: { readonly ready?: boolean };
      }[]
    | null;
}

/** The Services that have a Pod among their ready endpoints, as their slices say. */
function servicesBefore(slices: readonly ObjectNow[], pod: string): string {
  const names = slices.flatMap(({ object }) => {
    const { metadata, endpoints } = object as SliceLike;
    const leadsThere = (endpoints ?? []).some(
      ({ targetRef, conditions }) =>
        targetRef?.kind === 'Pod' && targetRef.name === pod && conditions?.ready !== false,
    );
    return leadsThere ? (metadata?.labels?.['kubernetes.io/service-name'] ?? []) : [];
  });
  return [...new Set(names)].join(', ');
}

/** How requests come to a Pod. */
export function RequestsToPod({ id }: { readonly id: string }) {
  const t = useText();
  const [, namespace = '', pod = ''] = id.split('/');
  const slices = useObjects(`endpointslices.discovery.k8s.io/${namespace}/`);
  const names = useMemo(() => servicesBefore(slices, pod), [slices, pod]);
  return (
    <Section title={t('inspector.requests')} end={<SendRequests />}>
      <p className={css.note}>
        {names === '' ? t('inspector.requests.noService') : t('inspector.requests.pod', { names })}
      </p>
    </Section>
  );
}

/** How requests come in by a node. */
export function RequestsByNode() {
  const t = useText();
  return (
    <Section title={t('inspector.requests')} end={<SendRequests />}>
      <p className={css.note}>{t('inspector.requests.node')}</p>
    </Section>
  );
}
