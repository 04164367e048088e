/** What lies behind the cards: the frames of the control plane, the API servers and the nodes. */
import { Server, Zap } from 'lucide-react';
import { useText } from '../kit/i18n.ts';
import { StatusShape } from '../kit/status-glyph.tsx';
import { subjectAttribute } from '../kit/subject.ts';
import { useSessionState } from '../session/hooks.ts';
import { useCardHandlers, useFaultText } from './card-button.tsx';
import { boundsStyle } from './card-look.ts';
import css from './cards.module.css';
import { fitText } from './fit-text.ts';
import type { ControlPlaneLayout } from './layout/control-plane.ts';
import { bottomOf } from './layout/geometry.ts';
import type { NodeLayout } from './layout/nodes.ts';

export function ControlPlaneFrame({
  layout,
  fontSize,
  isLit,
}: {
  readonly layout: ControlPlaneLayout;
  readonly fontSize: number;
  readonly isLit: boolean;
}) {
  const t = useText();
  const cluster = useSessionState((state) => state.cluster);
  const { frame, api, apiLabel, isReplicated } = layout;
  const pipeline = fitText(
    [t('architecture.pipeline'), t('architecture.pipeline.short')],
    apiLabel.width,
    fontSize,
  );
  return (
    <>
      <div className={css.frame} style={boundsStyle(frame)} data-subject="control-plane">
        <div className={css.header}>
          <strong>{t('architecture.controlPlane')}</strong>
          {cluster !== '' && <span>{t('architecture.memberCluster', { name: cluster })}</span>}
        </div>
      </div>
      <div className={css.api} style={boundsStyle(api)} data-lit={isLit} data-subject={api.id} />
      <div className={css.apiLabel} style={boundsStyle(apiLabel)}>
        {isReplicated && <strong>{api.name}</strong>}
        <span data-subject="request-pipeline" style={{ fontSize: pipeline.fontSize }}>
          {pipeline.text}
        </span>
      </div>
    </>
  );
}

export function NodeFrame({
  layout,
  isSelected,
}: {
  readonly layout: NodeLayout;
  readonly isSelected: boolean;
}) {
  const t = useText();
  const { frame, tray } = layout;
  const fault = useFaultText(frame);
  return (
    <>
      <div
        className={css.frame}
        style={boundsStyle(frame)}
        data-subject={subjectAttribute(frame.id, frame.name, 'node')}
        data-fault={fault !== ''}
      >
        <button
          type="button"
          className={css.header}
          data-card={frame.id}
          {...useCardHandlers(frame, isSelected)}
        >
          <strong>
            <Server size={14} strokeWidth={2} aria-hidden />
            {frame.name}
          </strong>
          {fault !== '' && (
            <span className={css.fault}>
              <Zap size={12} aria-hidden />
              {fault}
            </span>
          )}
          {frame.state && (
            <span className={css.state} style={{ color: `var(--st-${frame.state.status})` }}>
              <StatusShape status={frame.state.status} size={11} />
              {frame.state.word}
            </span>
          )}
        </button>
      </div>
      <div className={css.tray} style={boundsStyle(tray)}>
        {!layout.cards.some(({ y }) => y < bottomOf(tray)) && t('architecture.noPods')}
      </div>
    </>
  );
}
