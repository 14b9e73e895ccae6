// Files that are dropped anywhere on the page: traces, manifests and metrics become a draft of a scenario.
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { list_of } from '../text/names.ts';
import { import_files } from './api.ts';
import type { Designer } from './designer.ts';
import { replace_text } from './editor/gesture.ts';
import { file_text } from './file_text.ts';
import type { Studio } from './studio.ts';

/** A new file has only its name. */
const has_design = (text: string) => text.replace(/^scenario:.*$/m, '').trim() !== '';

export function Drop({ studio, designer }: { studio: Studio; designer: Designer }) {
  const message = useSignal('');
  useEffect(() => {
    const { view } = designer;
    const read = async (dropped: File[]) => {
      const names = list_of(dropped.map((file) => file.name));
      message.value = `Reading ${names}…`;
      try {
        const files = await Promise.all(dropped.map(async (file) => ({ name: file.name, text: await file_text(file) })));
        const before = view.state.doc.toString();
        const { text } = await import_files(before, files);
        message.value = '';
        if (view.state.doc.toString() !== before) throw new Error('The text changed during the import. Drop the files again.');
        const question = { title: `Replace this design with a draft from ${names}?`, rows: [], action: 'Replace' };
        if (text !== before && (!has_design(before) || (await designer.ask(question)))) replace_text(view, text);
      } catch (error) {
        message.value = '';
        studio.trouble.value = (error as Error).message;
      }
    };
    const has_files = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;
    const over = (event: DragEvent) => {
      if (!has_files(event)) return;
      event.preventDefault();
      message.value = 'Drop traces, Kubernetes objects or a Compose file to draft a scenario.';
    };
    const leave = (event: DragEvent) => {
      if (!event.relatedTarget) message.value = '';
    };
    const drop = (event: DragEvent) => {
      if (!has_files(event)) return;
      event.preventDefault();
      event.stopPropagation(); // the editor would insert the whole file
      const dropped = [...event.dataTransfer!.files];
      message.value = '';
      void designer.in_turn(() => read(dropped));
    };
    window.addEventListener('dragover', over, true);
    window.addEventListener('dragleave', leave, true);
    window.addEventListener('drop', drop, true);
    return () => {
      window.removeEventListener('dragover', over, true);
      window.removeEventListener('dragleave', leave, true);
      window.removeEventListener('drop', drop, true);
    };
  }, [studio, designer]);
  return message.value ? (
    <p class="drop" role="status">
      {message.value}
    </p>
  ) : null;
}
