// The file on disk.
import { computed, signal } from '@preact/signals';
import { read_file, Refused, save_file } from './api.ts';
import type { StudioFile } from './api.ts';

const CONFLICT = 409;

export class Document {
  readonly name: string;
  private readonly on_disk = signal<StudioFile>({ name: '', text: '', sha256: '' });
  readonly is_changed = computed(() => this.text() !== this.on_disk.value.text);
  /** A draft has no file, and so no hash, before its first save. */
  readonly is_saved = computed(() => !this.is_changed.value && this.on_disk.value.sha256 !== '');
  /** Why the last attempt to save failed. */
  readonly message = signal('');
  /** Somebody else has changed the file. */
  readonly has_conflict = signal(false);

  constructor(
    file: StudioFile,
    private readonly text: () => string,
  ) {
    this.name = file.name;
    this.on_disk.value = file;
  }

  /** One at a time: the next needs the hash that this one returns. */
  async save(): Promise<void> {
    const text = this.text();
    try {
      const saved = await save_file({ name: this.name, text, sha256: this.on_disk.value.sha256 });
      this.on_disk.value = { ...saved, text };
      this.has_conflict.value = false;
      this.message.value = '';
    } catch (error) {
      this.has_conflict.value = error instanceof Refused && error.status === CONFLICT;
      this.message.value = this.has_conflict.value
        ? `${this.name} has changed on disk since you opened it. Nothing was saved.`
        : (error as Error).message;
    }
  }

  /** Writes the text over what somebody else has written. */
  async overwrite(): Promise<void> {
    this.on_disk.value = await read_file().catch(() => this.on_disk.value); // it may be gone by now
    await this.save();
  }

  /** The text on disk, to be edited from now on. */
  async reload(): Promise<string> {
    this.on_disk.value = await read_file();
    this.has_conflict.value = false;
    this.message.value = '';
    return this.on_disk.value.text;
  }
}
