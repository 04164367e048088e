/** One step of a lesson. Its answers, hints and solution open without a script. */
import { Check, Play, X } from 'lucide-react';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import { linesOf } from '../content/file-change.ts';
import type { Choice, Offer, PageStep, Row, Turn } from '../content/page-step.ts';
import { CodeBox, isProgram } from './code-box.tsx';
import { Dial, Figure } from './figure.tsx';
import { useLinks } from './links.ts';
import { CaptionText, Fold, sentenceGapOf } from './prose.tsx';

/** A longer setup is folded. */
const SETUP_LINES_MAX = 18;

function Choices({ name, choices }: { readonly name: string; readonly choices: readonly Choice[] }) {
  const t = useText();
  return (
    <div className="choices">
      <small>{t('site.choose')}</small>
      {choices.map(({ label, isRight, feedback }, i) => (
        <details key={i} name={name} className={isRight ? 'right' : 'wrong'}>
          <summary>
            <span className="mark">{isRight ? <Check aria-hidden /> : <X aria-hidden />}</span>
            <span>{typeof label === 'string' ? label : <CodeText text={label} />}</span>
          </summary>
          <p>
            <b>{t(isRight ? 'lessons.right' : 'lessons.notRight')}</b>
            {sentenceGapOf(t)}
            <CaptionText caption={feedback} />
          </p>
        </details>
      ))}
    </div>
  );
}

function Offers({ offers: [first, ...others] }: { readonly offers: readonly Offer[] }) {
  const t = useText();
  return (
    <>
      <CodeBox rows={first?.rows} />
      {others.map(({ label, rows }) => (
        <Fold key={label.code} className="fold other" label={t('site.offer.other', { label: t.say(label) })}>
          <CodeBox rows={rows} />
        </Fold>
      ))}
    </>
  );
}

function TurnView({ id, turn, hints = [] }: Pick<PageStep, 'id' | 'hints'> & { readonly turn: Turn }) {
  const t = useText();
  const folds = hints.map((hint, i) => (
    <Fold key={hint.code} label={t('site.hint', { n: i + 1 })}>
      <p>
        <CodeText text={hint} />
      </p>
    </Fold>
  ));
  switch (turn.kind) {
    case 'question':
      return [<Choices key={id} name={id} choices={turn.choices} />, folds];
    case 'offers':
      return [<Offers key={id} offers={turn.offers} />, folds];
    case 'task':
      return (
        <>
          {folds}
          <Fold label={t('site.solution')}>
            {turn.blanks.map((line) => (
              <p key={line} className="blank">
                <code>{line}</code>
              </p>
            ))}
            <CodeBox rows={turn.solution} />
          </Fold>
        </>
      );
  }
}

function Setup({ rows = [] }: { readonly rows: readonly Row[] | undefined }) {
  const t = useText();
  const count = rows.reduce((sum, row) => sum + (row.kind === 'file' ? linesOf(row.text).length : 2), 0);
  if (count === 0) return null;
  return count > SETUP_LINES_MAX ? (
    <Fold className="fold setup" label={t('site.setup')}>
      <CodeBox rows={rows} />
    </Fold>
  ) : (
    <div className="setup">
      <small>{t('site.setup')}</small>
      <CodeBox rows={rows} />
    </div>
  );
}

export function Step({ step, number }: { readonly step: PageStep; readonly number: number }) {
  const t = useText();
  const { app } = useLinks();
  const { id, what, why, place, picture, dial, turn, notes } = step;
  const label = t('site.step', { n: number });
  return (
    <section id={id} className="step">
      <a className="number" href={`#${id}`} aria-label={label}>
        {number}
      </a>
      <h2>
        <CodeText text={what} />
      </h2>
      {why && t.say(why) !== '' && (
        <p>
          <CodeText text={why} />
        </p>
      )}
      <CodeBox rows={step.actions} foldsFiles={step.drawsFile} />
      {picture && <Figure picture={picture} />}
      {step.remarks?.map((remark) => (
        <p key={remark.code} className="remark">
          <CodeText text={remark} />
        </p>
      ))}
      {dial && <Dial dial={dial} />}
      <CodeBox rows={step.evidence} foldsFiles={step.drawsFile} />
      {/* A program is what its lesson is about, so it is not folded away with the setup. */}
      <CodeBox rows={step.setup?.filter(isProgram)} />
      <Setup rows={step.setup?.filter((row) => !isProgram(row))} />
      {turn && <TurnView id={id} turn={turn} hints={step.hints} />}
      <div className="foot">
        {notes && (
          <Fold label={t('site.notes')}>
            <p>
              <CaptionText caption={notes} />
            </p>
          </Fold>
        )}
        <a className="open" href={app(place)}>
          <Play aria-hidden />
          {t(turn?.kind === 'task' ? 'site.open.task' : 'site.open')}
          <span className="unseen"> ({label})</span>
        </a>
      </div>
    </section>
  );
}
