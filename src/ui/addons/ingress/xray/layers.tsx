import { Network } from 'lucide-react';
import { type ReactNode, useCallback } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { FlowArrow, FlowCanvas, FlowTitle } from '../../../widgets/flow/flow.tsx';
import css from './ingress-xray.module.css';
import { type Routing, serviceHopAt } from './routing-model.ts';

interface LaneProps {
  readonly layer: 4 | 7;
  readonly title: ReactNode;
  readonly address: string;
  readonly request: Routing['request'];
  readonly target: string;
  readonly targetAddress: string;
}

function Lane({ layer, title, address, request, target, targetAddress }: LaneProps) {
  const t = useText();
  const [ip, port] = address.split(':');
  const fields = [
    { name: t('ingress.layer.ip'), lines: [ip || '…'], isRead: layer === 4 },
    { name: t('ingress.layer.port'), lines: [port ?? '…'], isRead: layer === 4 },
    {
      name: t(layer === 7 ? 'ingress.layer.http' : 'ingress.layer.opaque'),
      lines: request === null ? ['…'] : [`${request.method} ${request.path}`, `Host: ${request.host}`],
      isRead: layer === 7,
    },
  ];
  return (
    <section className={`${css.card} ${css.lane}`} data-subject={`layer-${layer}`}>
      {title}
      <div className={css.packet}>
        {fields.map(({ name, lines, isRead }) => (
          <div key={name} data-read={isRead}>
            <span>{name}</span>
            {lines.map((line) => (
              <code key={line}>{line}</code>
            ))}
          </div>
        ))}
      </div>
      <FlowArrow wire="packet" state={targetAddress === '' ? 'ahead' : 'done'}>
        {t(`ingress.layer.${layer}.action`)}
      </FlowArrow>
      <div className={css.target}>
        <b>{target}</b>
        <code>{targetAddress}</code>
      </div>
      <p>{t(`ingress.layer.${layer}.why`)}</p>
    </section>
  );
}

/** The same request twice: as the controller's own Service sees it, and as the controller does. */
export function Layers({ routing: { request, backends } }: { readonly routing: Routing }): ReactNode {
  const t = useText();
  const hop = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => request && serviceHopAt(trace, us, request), [request]),
  );
  const pod = backends.flatMap(({ pods }) => pods).find(({ isChosen }) => isChosen);
  const isLocal = request?.address === '';
  return (
    <FlowCanvas className={css.layers}>
      <Lane
        layer={4}
        title={
          <FlowTitle
            icon={<Network aria-hidden />}
            title={t('ingress.layer.4')}
            note={hop?.service.split('/')[2]}
          />
        }
        address={hop?.dialled ?? ''}
        request={request}
        target={t('ingress.layer.4.target')}
        targetAddress={request?.receivedOn ?? ''}
      />
      <Lane
        layer={7}
        title={<FlowTitle icon="ingress" title={t('ingress.layer.7')} note="ingress-nginx" />}
        address={request?.receivedOn ?? ''}
        request={request}
        target={
          isLocal ? t('ingress.layer.7.local', { code: request.code }) : `Pod ${pod?.key.split('/')[2] ?? ''}`
        }
        targetAddress={request?.address ?? ''}
      />
    </FlowCanvas>
  );
}
