import { ChevronDown, Cog, Focus } from 'lucide-react';
import { memo } from 'react';
import type { App } from '../../kube/relations/app.ts';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { Menu, type MenuEntry } from '../kit/menu.tsx';
import { StatusShape } from '../kit/status-glyph.tsx';
import { Tooltip } from '../kit/tooltip.tsx';
import { useSession, useSessionState } from '../session/hooks.ts';
import { useAppColours } from '../widgets/objects/app-colour.ts';
import { Arrow } from './canvas/edge-layer.tsx';
import type { Filter } from './graph/filter.ts';
import css from './objects-view.module.css';

const EDGE_TYPES = ['owns', 'selects', 'references'] as const;
const SAMPLE_LINE = [
  { x: 4, y: 6 },
  { x: 32, y: 6 },
];

interface ToolbarProps {
  readonly namespaces: readonly string[];
  readonly apps: readonly App[];
  readonly problemCount: number;
  /** The key of the selected object, if it has a card. */
  readonly selected: string | null;
  readonly filter: Filter;
  readonly onFilter: (filter: Filter) => void;
  readonly onShowApp: (app: App) => void;
}

function NamespaceMenu({
  namespaces,
  filter,
  onFilter,
}: Pick<ToolbarProps, 'namespaces' | 'filter' | 'onFilter'>) {
  const t = useText();
  const lines = [null, ...namespaces].map(
    (namespace): MenuEntry => ({
      kind: 'item',
      id: namespace ?? '',
      label: namespace ?? t('objects.namespace.all'),
      checked: namespace === filter.namespace,
      onSelect: () => onFilter({ ...filter, namespace }),
    }),
  );
  const only = namespaces.length === 1 ? namespaces[0] : undefined;
  return (
    <Menu label={t('objects.namespace')} lines={lines}>
      <Button className={css.control}>
        <span className={css.caption}>{t('objects.namespace')}</span>
        {filter.namespace ?? only ?? t('objects.namespace.any')}
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}

export const Toolbar = memo(function Toolbar(props: ToolbarProps) {
  const { apps, problemCount, selected, filter, onFilter, onShowApp } = props;
  const t = useText();
  const session = useSession();
  const colours = useAppColours();
  const showSystem = useSessionState((state) => state.showSystem);
  return (
    <div className={css.toolbar} role="group" aria-label={t('objects.toolbar')}>
      <NamespaceMenu {...props} />
      <Tooltip text={t('objects.system.hint')}>
        <Button
          look="quiet"
          icon={Cog}
          className={css.control}
          aria-pressed={showSystem}
          onClick={() => session.set({ showSystem: !showSystem })}
        >
          <span className={css.label}>{t('objects.system')}</span>
        </Button>
      </Tooltip>
      {(selected !== null || filter.around !== null) && (
        <Tooltip text={t('objects.related.hint')}>
          <Button
            look="quiet"
            icon={Focus}
            className={css.control}
            aria-pressed={filter.around !== null}
            onClick={() => onFilter({ ...filter, around: filter.around === null ? selected : null })}
          >
            <span className={css.label}>{t('objects.related')}</span>
          </Button>
        </Tooltip>
      )}
      {problemCount > 0 && (
        <Tooltip text={t('objects.problems.hint')}>
          <Button
            className={`${css.control} ${css.problems}`}
            aria-pressed={filter.onlyProblems}
            onClick={() => onFilter({ ...filter, onlyProblems: !filter.onlyProblems })}
          >
            <StatusShape status="failed" />
            {t('objects.problems', { n: problemCount })}
          </Button>
        </Tooltip>
      )}
      <div className={css.apps} role="group" aria-label={t('objects.apps')}>
        <span />
        {apps.map((app) => (
          <button key={app.id} type="button" tabIndex={-1} onClick={() => onShowApp(app)}>
            <i style={{ background: colours(app) }} />
            {app.name}
          </button>
        ))}
      </div>
      <ul className={css.legend} aria-label={t('objects.legend')}>
        {EDGE_TYPES.map((type) => (
          <li key={type}>
            <svg width={32} height={12} aria-hidden>
              <Arrow type={type} points={SAMPLE_LINE} joinsAtEnd={false} />
            </svg>
            {t(`objects.edge.${type}`)}
          </li>
        ))}
      </ul>
    </div>
  );
});
