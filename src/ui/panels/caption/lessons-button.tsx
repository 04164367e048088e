/** The button that opens the lesson catalog when there is no column for it. */
import { LayoutGrid } from 'lucide-react';
import { Suspense, use, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { LessonCatalogContext } from '../../widgets/lesson-catalog-context.ts';

/** The lessons where there is no column for them: behind a button. */
export function LessonsButton() {
  const t = useText();
  const catalog = use(LessonCatalogContext);
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button icon={LayoutGrid} onClick={() => setOpen(true)}>
        {t('story.orDemo')}
      </Button>
      <Sheet open={open} onOpenChange={setOpen} title={t('lessons.title')} place="right" bare>
        {/* Whatever is chosen there begins on the map behind the sheet. */}
        {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions -- the lessons in it are buttons */}
        <div style={{ padding: 20, overflow: 'auto' }} onClick={closeOnChoice(setOpen)}>
          <Suspense fallback={null}>{catalog}</Suspense>
        </div>
      </Sheet>
    </>
  );
}

const closeOnChoice =
  (setOpen: (open: boolean) => void) =>
  (event: { readonly target: EventTarget }): void => {
    if (event.target instanceof Element && event.target.closest('button, a') !== null) setOpen(false);
  };
