import type { DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { useText } from '../../../kit/i18n.ts';
import css from './dashboard.module.css';
import { MissingRbacRule } from './request-error.tsx';

interface ForbiddenNoticeProps {
  readonly view: Pick<DashboardView, 'on' | 'access'>;
  readonly deed: string;
}

/** Shown when the access review for an operation was denied. */
export function ForbiddenNotice({ view, deed }: ForbiddenNoticeProps) {
  const t = useText();
  const access = view.access.find((one) => one.deed === deed);
  if (access?.isAllowed !== false) return null;
  const where = view.on.split('/');
  return (
    <div className={css.refusal}>
      <p>{t('dashboard.forbidden.why')}</p>
      <MissingRbacRule rule={access.missing} namespace={where.length > 2 ? (where[1] ?? '') : ''} />
    </div>
  );
}
