/** The dashboard's sidebar of resources, and its top bar with the namespace and the signed-in user. */
import { LayoutDashboard, LogOut, UserRound } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import type { DashboardPage } from '../../../../protocol/addons/dashboard.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useObjects } from '../../../session/hooks.ts';
import frame from './browser-window.module.css';
import css from './dashboard.module.css';
import {
  customKinds,
  type ListableResource,
  listableResource,
  RESOURCE_GROUPS,
  shortUser,
} from './resources.ts';
import { useDashboardClick } from './use-dashboard.ts';

const GROUP_NAMES = ['workloads', 'network', 'config', 'cluster'] as const;

function useNavigation({ view }: DashboardPage) {
  const click = useDashboardClick();
  const definitions = useObjects('customresourcedefinitions');
  const custom = useMemo(() => customKinds(definitions), [definitions]);
  const [word = 'pods', ...where] = (view?.on ?? 'pods').split('/');
  const shown = custom.find((kind) => kind.word === word) ?? listableResource(word);
  // `pods/default` and `pods/default/web` are in a namespace; `nodes/node-1` is not.
  const namespace = shown.isNamespaced ? (where[0] ?? '') : '';
  const list = (resource: ListableResource, from: string) =>
    click('list', resource.isNamespaced && from !== '' ? `${resource.word}/${from}` : resource.word);
  return { custom, shown, namespace, list };
}

export function Sidebar({ page }: { readonly page: DashboardPage }): ReactNode {
  const t = useText();
  const { custom, shown, namespace, list } = useNavigation(page);
  const groups = [
    ...GROUP_NAMES.map((name) => ({ name, resources: RESOURCE_GROUPS[name].map(listableResource) })),
    { name: 'custom' as const, resources: custom },
  ].filter(({ resources }) => resources.length > 0);
  return (
    <div className={frame.sidebar}>
      <b>
        <LayoutDashboard aria-hidden /> Headlamp
      </b>
      {groups.map(({ name, resources }) => (
        <fieldset key={name}>
          <legend>{t(`dashboard.group.${name}`)}</legend>
          {resources.map((resource) => (
            <button
              key={resource.word}
              type="button"
              aria-current={resource.word === shown.word}
              onClick={() => list(resource, namespace)}
            >
              {resource.name}
            </button>
          ))}
        </fieldset>
      ))}
    </div>
  );
}

export function NavigationBar({
  page,
  children,
}: {
  readonly page: DashboardPage;
  readonly children: ReactNode;
}): ReactNode {
  const t = useText();
  const click = useDashboardClick();
  const namespaces = useObjects('namespaces/');
  const { shown, namespace, list } = useNavigation(page);
  return (
    <div className={css.bar}>
      <b className={css.heading}>{shown.name}</b>
      {shown.isNamespaced && (
        <select
          className={css.input}
          aria-label={t('dashboard.namespace')}
          value={namespace}
          onChange={(event) => list(shown, event.target.value)}
        >
          <option value="">{t('dashboard.allNamespaces')}</option>
          {namespaces.map(({ key }) => (
            <option key={key}>{key.slice('namespaces/'.length)}</option>
          ))}
        </select>
      )}
      {children}
      <span className={css.end}>
        <span className={css.user} title={page.user}>
          <UserRound size={14} aria-hidden /> <bdi>{shortUser(page.user)}</bdi>
        </span>
        <IconButton
          size="small"
          icon={LogOut}
          label={t('dashboard.signOut')}
          onClick={() => click('sign-out')}
        />
      </span>
    </div>
  );
}
