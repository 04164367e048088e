/** The dashboard's navigation bar: the listed resource, the namespace and the signed-in user. */
import { LogOut } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import type { DashboardPage } from '../../../../protocol/addons/dashboard.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useObjects } from '../../../session/hooks.ts';
import css from './dashboard.module.css';
import { customKinds, RESOURCE_GROUPS, type ListableResource, listableResource } from './resources.ts';
import { useDashboardClick } from './use-dashboard.ts';

const GROUP_NAMES = ['workloads', 'network', 'config', 'cluster'] as const;

/** `system:serviceaccount:headlamp:viewer` → `headlamp/viewer` */
const shortUser = (user: string): string => user.replace('system:serviceaccount:', '').replace(':', '/');

interface NavigationBarProps {
  readonly page: DashboardPage;
  readonly children: ReactNode;
}

/** What is listed, from which namespace, and who has signed in. */
export function NavigationBar({ page, children }: NavigationBarProps) {
  const t = useText();
  const click = useDashboardClick();
  const custom = useObjects('customresourcedefinitions');
  const namespaces = useObjects('namespaces/');
  const kinds = useMemo(() => customKinds(custom), [custom]);
  const [word = 'pods', ...where] = (page.view?.on ?? 'pods').split('/');
  const shown: ListableResource = kinds.find((kind) => kind.word === word) ?? listableResource(word);
  // `pods/default` and `pods/default/web` are in a namespace, `nodes/node-1` is in none.
  const namespace = shown.isNamespaced ? (where[0] ?? '') : '';
  const list = (next: string, from: string) => {
    const { isNamespaced } = kinds.find((kind) => kind.word === next) ?? listableResource(next);
    click('list', isNamespaced && from !== '' ? `${next}/${from}` : next);
  };
  return (
    <div className={css.bar}>
      <select
        className={css.input}
        aria-label={t('dashboard.resource')}
        value={word}
        onChange={(event) => list(event.target.value, namespace)}
      >
        {GROUP_NAMES.map((group) => (
          <optgroup key={group} label={t(`dashboard.group.${group}`)}>
            {RESOURCE_GROUPS[group].map((one) => (
              <option key={one} value={one}>
                {listableResource(one).name}
              </option>
            ))}
          </optgroup>
        ))}
        {kinds.length > 0 && (
          <optgroup label={t('dashboard.group.custom')}>
            {kinds.map((one) => (
              <option key={one.word} value={one.word}>
                {one.name}
              </option>
            ))}
          </optgroup>
        )}
      </select>
      {shown.isNamespaced && (
        <select
          className={css.input}
          aria-label={t('dashboard.namespace')}
          value={namespace}
          onChange={(event) => list(word, event.target.value)}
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
          <bdi>{shortUser(page.user)}</bdi>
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
