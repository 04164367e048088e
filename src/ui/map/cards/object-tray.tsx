/** Below the nodes at Story depth: the subjects of a lesson step that have no place of their own on the map. */
import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { useAtPlayhead, useObject, useSession } from '../../session/hooks.ts';
import { CLIENTS_CARD_ID } from '../graph/request-path-graph.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { keysOnServiceCard } from '../../scene/cluster/model/ingress-backends.ts';
import card from './card.module.css';
import css from './story-chips.module.css';
import { useSubjectEnds } from './use-subject.ts';

export type ObjectTrayNode = Node<{ readonly isRequestPath: boolean }, 'objectTray'>;

export const ObjectTray = memo(function ObjectTray({ data: { isRequestPath } }: NodeProps<ObjectTrayNode>) {
  const t = useText();
  const subjects = useSubjectEnds();
  const keys = useAtPlayhead((trace, us) => {
    const objects = subjects.filter((key) => !/^(?:pods|nodes)\//.test(key) && trace.objectAt(key, us));
    const drawn = isRequestPath && objects.length > 0 ? keysOnServiceCard(trace, us) : [];
    return objects.filter((key) => !drawn.includes(key)).join(' ');
  });
  return (
    <div className={css.tray}>
      {keys !== '' && keys.split(' ').map((key) => <ObjectChip key={key} id={key} />)}
      {!isRequestPath && subjects.includes(CLIENTS_CARD_ID) && (
        <span className={css.chip} data-subject={CLIENTS_CARD_ID}>
          <PartIcon kind="clients" size={18} coloured />
          {t('canvas.story.outside')}
        </span>
      )}
    </div>
  );
});

function ObjectChip({ id }: { readonly id: string }) {
  const session = useSession();
  const object = useObject(id)?.object as KubeObject | undefined;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.chip}
      data-focus={id}
      data-subject={id}
      {...pointerHandlers(session, { kind: 'object', id }, null)}
    >
      {object?.kind === 'Service' && <PartIcon kind="service" size={18} />}
      <span>{object?.kind}</span> <b className={card.clip}>{object?.metadata.name}</b>
    </button>
  );
}
