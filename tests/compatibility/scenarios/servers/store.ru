# Registers in files. Each request holds a lock on the folder, and syncs it before it answers.
run(lambda do |request|
  path = "/data/register_#{File.basename(request['PATH_INFO'])}"
  File.open('/data') do |folder|
    folder.flock(File::LOCK_EX)
    if request['REQUEST_METHOD'] == 'PUT'
      File.open('/data/new', 'w') do |file|
        file.write(request['rack.input'].read)
        file.fsync
      end
      File.rename('/data/new', path)
    end
    folder.fsync
    File.exist?(path) ? [200, {}, [File.read(path)]] : [404, {}, []]
  end
end)
