import { ChevronsDownUp, ChevronsUpDown } from 'lucide-react';
import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { KindIcon } from '../../widgets/objects/kind-icon.tsx';
import type { SceneLane } from '../scene.ts';
import css from './canvas.module.css';

/** The background of an app, with the button that expands or collapses it. */
export const Lane = memo(function Lane({
  data: { id, app, namespace, action, omittedCount },
}: {
  readonly data: SceneLane;
}) {
  const t = useText();
  const name = app?.name ?? t('objects.lane.other');
  const label = action && t(`objects.lane.${action}`, { name });
  const Icon = action === 'expand' ? ChevronsUpDown : ChevronsDownUp;
  return (
    <div className={css.lane}>
      {app === undefined && namespace !== '' && <span className={css.laneTitle}>{name}</span>}
      {label !== undefined && (
        <button
          type="button"
          tabIndex={-1}
          className={css.laneButton}
          aria-label={label}
          title={label}
          data-lane={id}
        >
          <Icon size={14} strokeWidth={1.75} aria-hidden />
          {omittedCount > 0 && `+${omittedCount}`}
        </button>
      )}
    </div>
  );
});

export const Heading = memo(function Heading({
  data: { namespace },
}: {
  readonly data: { readonly namespace: string };
}) {
  const t = useText();
  return (
    <div className={css.heading}>
      <KindIcon kind={namespace === '' ? 'Node' : 'Namespace'} size={14} />
      {t(namespace === '' ? 'objects.lane.cluster' : 'objects.namespace')}
      <b>{namespace}</b>
    </div>
  );
});
