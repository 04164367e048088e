import { Upload } from 'lucide-react';
import { useRef } from 'react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSession } from '../../../session/hooks.ts';
import { uploadFiles } from './upload-files.ts';

/** Does what dropping files does, for keyboards and touch screens. */
export function UploadButton() {
  const t = useText();
  const session = useSession();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <IconButton
        size="small"
        icon={Upload}
        iconSize={14}
        label={t('terminal.upload')}
        onClick={() => input.current?.click()}
      />
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          currentTarget.value = '';
          if (files.length > 0) void uploadFiles(session, files);
        }}
      />
    </>
  );
}
