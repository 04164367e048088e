import { useText } from '../../kit/i18n.ts';
import { changeDraft, include } from './draft-store.ts';
import css from './lab-maker.module.css';
import type { RecordedStep } from './recorded-steps.ts';

interface Props {
  readonly steps: readonly RecordedStep[];
  readonly repairUs: number;
  readonly used: readonly RecordedStep[];
}

/** A student can only repeat commands, while a setup can also inject faults. */
export const canUse = ({ step, atUs }: RecordedStep, repairUs: number): boolean =>
  atUs < repairUs ? step !== null : typeof step === 'string';

/** The teacher's actions, divided into the setup and the repair. */
export function StepList({ steps, repairUs, used }: Props) {
  const t = useText();
  const rows = (list: readonly RecordedStep[]) =>
    list.map((step) => (
      <li key={step.atUs}>
        <label className={css.step}>
          <input
            type="checkbox"
            checked={used.includes(step)}
            disabled={!canUse(step, repairUs)}
            onChange={({ currentTarget }) => include(step.atUs, currentTarget.checked)}
          />
          <code>{step.label}</code>
          {step.hasFailed && <small>{t('lab-maker.step.failed')}</small>}
          {!canUse(step, repairUs) && <small>{t('lab-maker.step.unusable')}</small>}
        </label>
      </li>
    ));
  const setup = steps.filter(({ atUs }) => atUs < repairUs);
  return (
    <section className={css.column}>
      <h3>{t('lab-maker.steps')}</h3>
      <label className={css.field}>
        {t('lab-maker.repair-starts')}
        <select
          value={repairUs}
          onChange={({ currentTarget: { value } }) => changeDraft(() => ({ repairUs: Number(value) }))}
        >
          {steps.map(({ atUs, label }) => (
            <option key={atUs} value={atUs}>
              {label.slice(0, 100)}
            </option>
          ))}
        </select>
      </label>
      <h4>{t('lab-maker.setup')}</h4>
      {setup.length === 0 ? <p>{t('lab-maker.no-setup')}</p> : <ul>{rows(setup)}</ul>}
      <h4>{t('lab-maker.solution')}</h4>
      <ul>{rows(steps.filter(({ atUs }) => atUs >= repairUs))}</ul>
    </section>
  );
}
