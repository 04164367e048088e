/** Opens an object's forms in place of the cluster. */
import { Eye } from 'lucide-react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { relatedForms } from '../../stage/forms/related-forms.ts';
import { workloadKeyOf } from './app-gestures.ts';
import css from './menus.module.css';

export function FormItems({ subject }: { readonly subject: string }) {
  const t = useText();
  const session = useSession();
  const forms = useThrottledAtPlayhead((trace, us) =>
    relatedForms(trace, us, subject, workloadKeyOf(trace, us, subject)),
  );
  if (forms.length === 0) return null;
  const open = (form: string) => {
    session.select(null);
    session.set({ form, menu: null, preview: null });
  };
  return (
    <fieldset className={css.forms} aria-label={t('hands.show')}>
      <Eye size={18} aria-hidden />
      {forms.map(({ name, key }) => (
        <button key={name} type="button" className={css.item} onClick={() => open(`${name}:${key}`)}>
          {t(`form.${name}`)}
        </button>
      ))}
    </fieldset>
  );
}
