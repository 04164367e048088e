/** The form for one playlist item. */
import { useText } from '../../kit/i18n.ts';
import { SelectField } from '../../learn/editor/select-field.tsx';
import { TextAreaField } from '../../learn/editor/text-area-field.tsx';
import { useLesson } from '../../lesson-state/current-lesson.ts';
import { allLessonCards } from '../../lesson-state/custom-lessons.ts';
import { lessonLabel } from '../../lesson-state/lesson-label.ts';
import { currentXrayView, xrayViewsOf } from '../../lesson-state/resolve-names.ts';
import { COMPONENT_WORLDS } from './new-item.ts';
import css from './playlist-sheet.module.css';
import {
  ARCHITECTURE_CHOICES,
  type ItemOf,
  MINUTES_MAX,
  type PlaylistItem,
  type PlaylistText,
  textIn,
  withText,
} from './playlist.ts';

interface Props<Item = PlaylistItem> {
  readonly item: Item;
  readonly onChange: (item: PlaylistItem) => void;
}

export function ItemFields({ item, onChange }: Props) {
  const t = useText();
  const setMinutes = (value: number) =>
    onChange({ ...item, minutes: Math.min(Math.max(Math.round(value) || 0, 0), MINUTES_MAX) });
  return (
    <>
      {item.kind === 'lesson' && <LessonFields item={item} onChange={onChange} />}
      {item.kind === 'component' && <ComponentFields item={item} onChange={onChange} />}
      {item.kind === 'architecture' && (
        <SelectField
          label={t('playlist.field.architecture')}
          value={item.architecture}
          options={ARCHITECTURE_CHOICES.map((id) => [id, t(`playlist.architecture.${id}`)] as const)}
          onChange={(architecture) => onChange({ ...item, architecture })}
        />
      )}
      {item.kind === 'slide' && (
        <TextField
          label={t('playlist.field.slide')}
          text={item.slide}
          onChange={(slide) => onChange({ ...item, slide })}
        />
      )}
      {'caption' in item && (
        <TextField
          label={t('playlist.field.caption')}
          text={item.caption}
          onChange={(caption) => onChange({ ...item, caption })}
        />
      )}
      <label className={css.minutes}>
        {t('playlist.field.minutes')}
        <input
          type="number"
          min={0}
          max={MINUTES_MAX}
          placeholder="0"
          value={item.minutes || ''}
          onChange={(event) => setMinutes(event.currentTarget.valueAsNumber)}
        />
      </label>
      <TextField
        label={t('playlist.field.notes')}
        text={item.notes}
        onChange={(notes) => onChange({ ...item, notes })}
      />
    </>
  );
}

interface TextFieldProps {
  readonly label: string;
  readonly text: PlaylistText;
  readonly onChange: (text: PlaylistText) => void;
}

function TextField({ label, text, onChange }: TextFieldProps) {
  const { locale } = useText();
  return (
    <TextAreaField
      label={label}
      value={textIn(text, locale)}
      onChange={(value) => onChange(withText(text, locale, value))}
    />
  );
}

function LessonFields({ item, onChange }: Props<ItemOf<'lesson'>>) {
  const t = useText();
  const lesson = useLesson(item.lesson);
  const steps = (lesson?.steps ?? []).map(({ text }, i) => {
    const caption = lesson?.texts[t.locale].said[text]?.what.replaceAll(/\{\w+\}/g, '…').replaceAll('`', '');
    return [text, `${i + 1}. ${caption ?? text}`] as const;
  });
  return (
    <>
      <SelectField
        label={t('playlist.kind.lesson')}
        value={item.lesson}
        options={allLessonCards().map(({ id, title }) => [id, lessonLabel(t, id, title[t.locale])] as const)}
        onChange={(id) => onChange({ ...item, lesson: id, from: '', to: '', former: undefined })}
      />
      <SelectField
        label={t('playlist.field.from')}
        value={item.from}
        options={[['', t('playlist.field.from.first')], ...steps]}
        onChange={(from) => onChange({ ...item, from, former: undefined })}
      />
      <SelectField
        label={t('playlist.field.to')}
        value={item.to}
        options={[['', t('playlist.field.to.last')], ...steps]}
        onChange={(to) => onChange({ ...item, to, former: undefined })}
      />
    </>
  );
}

const asOptions = (values: Iterable<string>) => [...new Set(values)].map((value) => [value, value] as const);

function ComponentFields({ item, onChange }: Props<ItemOf<'component'>>) {
  const t = useText();
  const choose = (component: string) => {
    const world = item.world === '' ? '' : (COMPONENT_WORLDS.get(component) ?? item.world);
    onChange({ ...item, component, view: '', world });
  };
  return (
    <>
      <SelectField
        label={t('playlist.kind.component')}
        value={item.component}
        options={asOptions(COMPONENT_WORLDS.keys())}
        onChange={choose}
      />
      <SelectField
        label={t('playlist.field.view')}
        value={currentXrayView(item.component, item.view)}
        options={[['', t('playlist.field.view.default')], ...asOptions(xrayViewsOf(item.component))]}
        onChange={(view) => onChange({ ...item, view })}
      />
      <SelectField
        label={t('playlist.field.world')}
        value={item.world}
        options={[
          ['', t('playlist.field.world.same')],
          ...asOptions([...COMPONENT_WORLDS.values(), 'ha', 'kubeadm']),
        ]}
        onChange={(world) => onChange({ ...item, world })}
      />
    </>
  );
}
