import type { DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { useText } from '../../../kit/i18n.ts';
import css from './dashboard.module.css';
import { MissingRbacRule } from './request-error.tsx';

interface ForbiddenNoticeProps {
  readonly view: DashboardView;
  readonly deed: string;
}

/** What a review has said of a button, where it said no. */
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
