/** The rule behind an inference, and the command that tests it. */
import { BookOpen, Play } from 'lucide-react';
import type { InferenceRule, Inferred } from '../../../../protocol/evidence.ts';
import { Button } from '../../../kit/button.tsx';
import { CopyButton } from '../../../kit/copy-button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { runGesture } from '../../../session/gesture.ts';
import { usePermits, useSession } from '../../../session/hooks.ts';
import type { Session } from '../../../session/session.ts';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';

export const RULE_LESSONS = {
  'would-send': 'api-server-dies',
  'next-step': 'how-everyone-knows',
  routing: 'service-types',
  'network-policy': 'default-denied',
  scheduling: 'how-the-scheduler-chooses',
  authorization: 'who-are-you-may-you',
  reader: 'how-everyone-knows',
  supposed: undefined,
  illustration: undefined,
} as const satisfies Record<InferenceRule, string | undefined>;

/** The catalog is not part of the first load. */
const startLesson = async (page: Session, id: string): Promise<boolean> =>
  (await import('../../../lesson-state/lesson-lifecycle.ts')).startLesson(page, id);

export function RuleCard({ rule, majority }: Pick<Inferred, 'rule' | 'majority'>) {
  const t = useText();
  const { page } = useSession();
  const lesson = majority ? 'etcd-loses-members' : RULE_LESSONS[rule];
  // An embed has no lessons to go to.
  const canOpen = usePermits('lessons') && page.state.isMainSession;
  const link = lesson !== undefined && canOpen && (
    <button type="button" className={css.link} onClick={() => void startLesson(page, lesson)}>
      {t(`evidence.lesson.${lesson}`)}
    </button>
  );
  return (
    <li className={css.source} data-rule>
      <span aria-hidden>
        <BookOpen />
      </span>
      <div>
        {majority ? t('evidence.rule.majority', majority) : t(`evidence.rule.${rule}`)}
        {!majority && <small>{t(`evidence.rule.${rule}.about`)}</small>}
        <small>
          {majority && `${t('evidence.rule.majority.about')}${link ? ' · ' : ''}`}
          {link}
        </small>
      </div>
    </li>
  );
}

export function TestIt({ line }: { readonly line: string }) {
  const t = useText();
  const session = useSession();
  const { isReadOnly } = usePanel();
  const run = () => {
    session.select(null);
    void runGesture(session, { action: { kind: 'kubectl', session: 't1', line }, trigger: 'click' });
  };
  return (
    <section className={css.test}>
      <h3 className={css.heading}>{t('evidence.test')}</h3>
      <div className={css.command}>
        <code>
          <span aria-hidden>$ </span>
          {line}
        </code>
        {isReadOnly ? (
          <CopyButton text={line} label={t('panels.copy')} />
        ) : (
          <Button icon={Play} onClick={run}>
            {t('evidence.test.run')}
          </Button>
        )}
      </div>
      <p className={css.subtitle}>{t(isReadOnly ? 'evidence.test.elsewhere' : 'evidence.test.about')}</p>
    </section>
  );
}
